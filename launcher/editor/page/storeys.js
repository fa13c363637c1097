/** The storeys of a building: chooses and names them, lays them on each other, and joins them by stairs and lifts. */

import { buttonOf, field } from "./controls.js";
import { fill, keep, part, setText } from "./lists.js";
import { toBuilding } from "./poses.js";
import { listed, sentence } from "./words.js";

/** @import {Building} from "./drafts.js" */
/** @import {Editor} from "./editor.js" */
/** @import {Point} from "./types.js" */

const MOST_STOREYS = 10;

export class Storeys {
  /** @type {{from: number, to: number, path: Point[]} | null} the stairs being clicked, in the building's frame */
  flight = null;
  /** The state from which the forms were last filled. */
  #filled = "";

  /** @param {Editor} editor */
  constructor(editor) {
    this.editor = editor;
  }

  listen() {
    const { editor } = this;
    part("remove-storey").onclick = () => editor.send({ kind: "remove" });
    part("storey-form").onchange = () => this.#name();
    part("storey-form").onsubmit = part("stairs-form").onsubmit = (event) => event.preventDefault();
    part("stairs-form").onchange = part("drop-stairs").onclick = () => this.cancel();
    for (const button of climbButtons()) {
      button.onclick = () => editor.send({ kind: "robots", climbs: button.dataset.climbs === "true" });
    }
  }

  /** Give up the stairs that are being clicked, and go back to the storey on which they began. */
  cancel() {
    const { flight, editor } = this;
    this.flight = null;
    if (flight && flight.from !== editor.draft?.building?.shown) editor.send({ kind: "show", number: flight.from });
    editor.show();
  }

  /** What the next click on stairs is for; empty if none are being clicked. */
  get hint() {
    const [{ flight }, building] = [this, this.editor.draft?.building];
    if (!flight || !building) return "";
    if (flight.path.length <= bends()) return `Click the middle of bend ${flight.path.length} of these stairs.`;
    const { name } = building.storeys[flight.to];
    if (building.shown !== flight.to) return `Opening “${name}”.`;
    return `This is “${name}”. Click the middle of the last step.`;
  }

  /** Take a click on the first step, on a bend or on the last step. @param {Point} position in the plan's frame */
  async click(position) {
    const { editor } = this;
    const building = editor.draft?.building;
    if (!building || !field("stairs-width").reportValidity()) return;
    this.flight ??= { from: building.shown, to: Number(field("stairs-to").value), path: [] };
    const { from, to, path } = this.flight;
    path.push(toBuilding(building.storeys[building.shown].pose, position));
    editor.show();
    if (path.length < bends() + 2) {
      if (path.length > bends()) editor.send({ kind: "show", number: to });
      return;
    }
    this.flight = null;
    const [width_m, form] = [field("stairs-width").valueAsNumber, field("stairs-kind").value];
    const request = { kind: "stairs", storeys: [from, to], path, width_m, form };
    if (!(await editor.send(request))) await editor.send({ kind: "show", number: from }, true);
  }

  show() {
    const { draft, work } = this.editor;
    const building = draft?.building;
    for (const element of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-building]"))) {
      element.hidden = !building || (element.hidden && "for" in element.dataset);
    }
    part("more-storeys").hidden ||= !draft || (building?.storeys.length ?? 1) >= MOST_STOREYS;
    field("add-storey").disabled = Boolean(work?.busy);
    part("others-tried").hidden = Boolean(building || draft?.scenario);
    if (!building) return;
    this.#showList(building);
    this.#fillForms(building);
    this.#showStairs(building);
    part("remove-storey").hidden = building.shown === 0;
    setText(part("beneath"), building.beneath);
    for (const button of climbButtons()) {
      button.ariaPressed = String(button.dataset.climbs === String(draft.team?.climbs));
    }
    setText(part("shares"), draft.team?.shares ? `They start ${draft.team.shares}.` : "");
    setText(part("base-storey"), draft.team?.storey ? `Both are on “${draft.team.storey}”.` : "");
  }

  /** The highest storey comes first. @param {Building} building */
  #showList({ storeys, shown }) {
    const numbers = [...storeys.keys()].sort((one, other) => storeys[other].elevation_m - storeys[one].elevation_m);
    keep(part("storeys"), numbers, String, (entry, number) => {
      const button = buttonOf(entry, () => {
        this.flight = null;
        this.editor.send({ kind: "show", number });
      });
      const { name, elevation_m, doubts } = storeys[number];
      fill(button, [
        ["span", name],
        ["small", `${elevation_m} m${doubts ? `, ${doubts} in doubt` : ""}`],
      ]);
      button.ariaPressed = String(number === shown);
    });
  }

  /** Fill the forms only when the storeys change, so that no typing is lost. @param {Building} building */
  #fillForms({ storeys, shown }) {
    const state = JSON.stringify([storeys.map(({ name, elevation_m }) => [name, elevation_m]), shown]);
    if (state === this.#filled || this.flight) return;
    this.#filled = state;
    const { name, elevation_m } = storeys[shown];
    [field("storey-name").value, field("elevation").value] = [name, String(elevation_m)];
    // Stairs most likely lead to the next storey above. The next storey below comes second.
    const rise = (/** @type {number} */ number) => storeys[number].elevation_m - elevation_m;
    const others = [...storeys.keys()].filter((number) => number !== shown);
    const rank = (/** @type {number} */ number) => [1, -1, 0].indexOf(Math.sign(rise(number)));
    others.sort((a, b) => rank(a) - rank(b) || Math.abs(rise(a)) - Math.abs(rise(b)));
    part("stairs-to").replaceChildren(...others.map((number) => new Option(storeys[number].name, String(number))));
  }

  /** @param {Building} building */
  #showStairs({ storeys, stairs, stops, kinds, apart, fault }) {
    setText(part("stairs-fault"), fault && sentence(fault));
    setText(part("apart"), apart.length ? `No stairs lead to ${listed(apart, Infinity)} yet.` : "");
    part("drop-stairs").hidden = !this.flight;
    keep(part("flights"), [...stairs.keys()], String, (entry, number) => {
      const [from, to] = stairs[number].storeys.map((storey) => storeys[storey].name);
      fill(entry, [
        ["span", `${stairs[number].is_ramp ? "Ramp" : "Stairs"} ${number + 1}: ${from} to ${to}`],
        ["button", "Remove"],
      ]);
      buttonOf(entry, () => this.editor.send({ kind: "unjoin", number }));
    });
    keep(part("lifts"), [...stops.keys()], String, (entry, number) => {
      const kind = kinds[number];
      fill(entry, [
        ["span", `${kind[0].toUpperCase()}${kind.slice(1)} ${number + 1}: ${listed(stops[number], Infinity)}`],
        ["button", "Remove"],
      ]);
      buttonOf(entry, () => this.editor.send({ kind: "unlift", number }));
    });
  }

  #name() {
    if (!field("storey-name").reportValidity() || !field("elevation").reportValidity()) return;
    const [name, elevation_m] = [field("storey-name").value, field("elevation").valueAsNumber];
    this.editor.send({ kind: "storey", name, elevation_m });
  }
}

function bends() {
  return Number(field("stairs-bends").value);
}

function climbButtons() {
  return /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll("button[data-climbs]"));
}
