import { OperatorConsole } from "./console.js";

new OperatorConsole().begin();
