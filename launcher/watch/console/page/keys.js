/**
 * The keyboard shortcuts, and the buttons that have the same effects. A key that gives an order needs Alt, because a
 * plain letter may be meant for a message.
 */

import { showHelp } from "./help.js";
import { readPalette } from "./map/palette.js";
import { placeOf } from "./map/scene.js";
import { theAgent } from "./naming.js";
import { SPEEDS } from "./player.js";

/** @import {OperatorConsole} from "./console.js" */
/** @import {Key} from "./help.js" */
/** @import {Point} from "./types.js" */

const CLOSER = 1.3;
const STEP_PX = 40;
const THEME = "sightline theme";

/** @type {Record<string, Point>} right and down */
const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/** @param {string} id */
const button = (id) => /** @type {HTMLButtonElement} */ (document.getElementById(id));

/** @param {OperatorConsole} page */
export function listen(page) {
  const { chart } = page;
  const dialog = /** @type {HTMLDialogElement} */ (document.getElementById("keys"));
  /** @type {Key[]} */
  const keys = [
    { keys: ["Alt+h"], shown: "Alt H", does: "hold all robots", run: () => holdAll(page) },
    { keys: ["Alt+o"], shown: "Alt O", does: "let the team go on", run: () => button("go-on").click() },
    { keys: ["a"], shown: "A", does: "mark an area to close or open", run: () => page.setMarking(!chart.marking) },
    { keys: ["n"], shown: "N", does: "select the next team member", run: () => chooseNext(page) },
    { keys: ["t"], shown: "T", does: "show a cursor; arrows move it", run: () => toggleTarget(page) },
    { keys: ["Enter"], shown: "Enter", does: "orders for the cursor or the selected robot", run: () => offer(page) },
    { keys: Object.keys(ARROWS), shown: "← ↑ → ↓", does: "move the map", run: (key) => move(page, ARROWS[key]) },
    { keys: ["+", "="], shown: "+", does: "zoom in", run: () => chart.zoom(CLOSER) },
    { keys: ["-"], shown: "−", does: "zoom out", run: () => chart.zoom(1 / CLOSER) },
    { keys: ["0"], shown: "0", does: "show the whole map", run: () => chart.fit() },
    {
      keys: ["f"],
      shown: "F",
      get does() {
        return `follow ${theAgent()}, or the selected robot`;
      },
      run: () => toggleFollowing(page),
    },
    { keys: ["p"], shown: "P", does: "show the original plan, if the map has one", run: () => togglePlan(page) },
    {
      keys: ["w"],
      shown: "W",
      get does() {
        return `show ${theAgent()}’s true position (simulations)`;
      },
      run: () => toggleTruth(page),
    },
    { keys: ["d"], shown: "D", does: "light or dark", run: () => switchTheme(page) },
    { keys: [","], shown: ",", does: "one second back", run: () => page.lookAt((page.shown?.time_s ?? 0) - 1) },
    { keys: ["."], shown: ".", does: "one second forward", run: () => page.lookAt((page.shown?.time_s ?? 0) + 1) },
    { keys: [" "], shown: "Space", does: "pause or play", run: () => page.playing && button("pause").click() },
    { keys: ["<", ">"], shown: "< >", does: "slower, faster", run: (key) => changeSpeed(page, key === ">" ? 1 : -1) },
    { keys: ["Escape"], shown: "Esc", does: "deselect; back to now", run: () => letGo(page) },
    {
      keys: ["?"],
      shown: "?",
      does: "this list",
      run: () => showHelp(dialog, inUse(), chart.colours, chart.building.hasStoreys),
    },
  ];
  /** @type {Key[]} */
  const inBuildings = [
    { keys: ["PageUp"], shown: "Page ↑", does: "the storey above", run: () => changeStorey(page, -1) },
    { keys: ["PageDown"], shown: "Page ↓", does: "the storey below", run: () => changeStorey(page, 1) },
    {
      keys: ["s"],
      shown: "S",
      get does() {
        return `go from storey to storey with ${theAgent()}`;
      },
      run: () => page.toggleWithPerson(),
    },
  ];
  const inUse = () => (chart.building.hasStoreys ? [...keys, ...inBuildings] : keys);
  /** @type {[string, string][]} */
  const buttons = [
    ["area", "a"],
    ["nearer", "+"],
    ["farther", "-"],
    ["whole", "0"],
    ["follow", "f"],
    ["plan", "p"],
    ["with-person", "s"],
    ["theme", "d"],
    ["help", "?"],
  ];
  for (const [id, key] of buttons) {
    button(id).onclick = () =>
      inUse()
        .find((entry) => entry.keys.includes(key))
        ?.run(key);
  }
  // This key is taken before any menu, dialog or field sees it.
  window.addEventListener(
    "keydown",
    (event) => {
      if (!isHoldKey(event)) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) holdAll(page);
    },
    { capture: true },
  );
  window.addEventListener("keydown", (event) => {
    const covered = document.querySelector("dialog[open]") || page.menu.isOpen;
    if (event.ctrlKey || event.metaKey || covered) return;
    const focus = /** @type {HTMLElement} */ (document.activeElement ?? document.body);
    const own = focus.matches("select, input") || (focus.matches("button") && [" ", "Enter"].includes(event.key));
    const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
    const name = event.altKey ? `Alt+${key}` : key;
    const entry = own && !event.altKey && key !== "Escape" ? null : inUse().find((one) => one.keys.includes(name));
    if (!entry) return;
    event.preventDefault();
    entry.run(name);
  });
  // A clicked button does not take the focus, or the next space of a message would press the button again.
  window.addEventListener("mousedown", (event) => {
    if (/** @type {Element} */ (event.target).closest("button")) event.preventDefault();
  });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => recolour(page));
  document.documentElement.dataset.theme = localStorage.getItem(THEME) ?? "";
  recolour(page);
}

/**
 * Whether a key is Alt+H. On a Mac, and with other alphabets, that key gives no Latin letter.
 * @param {KeyboardEvent} event
 */
function isHoldKey({ key, code, altKey, ctrlKey, metaKey }) {
  const isH = /^[a-z]$/i.test(key) ? key.toLowerCase() === "h" : code === "KeyH";
  return isH && altKey && !ctrlKey && !metaKey;
}

/** Hold all robots, and close whatever would cover the team's answer. @param {OperatorConsole} page */
function holdAll(page) {
  page.menu.close();
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
  button("hold").click();
}

/** @param {OperatorConsole} page */
function recolour(page) {
  page.chart.colours = readPalette();
  page.chart.redraw();
  page.write();
}

/** @param {OperatorConsole} page */
function switchTheme(page) {
  const dark = getComputedStyle(document.documentElement).colorScheme === "dark";
  const unset = !document.documentElement.dataset.theme && matchMedia("(prefers-color-scheme: dark)").matches;
  const theme = dark || unset ? "light" : "dark";
  document.documentElement.dataset.theme = theme;
  localStorage.setItem(THEME, theme);
  recolour(page);
}

/** @param {OperatorConsole} page */
function toggleFollowing({ chart }) {
  chart.following = !chart.following;
  chart.touch();
}

/** @param {OperatorConsole} page */
function togglePlan({ chart }) {
  chart.showsPlan = !chart.showsPlan;
  chart.redraw();
}

/** @param {OperatorConsole} page */
function toggleTruth({ chart }) {
  chart.showsTruth = !chart.showsTruth;
  chart.touch();
}

/** @param {OperatorConsole} page @param {number} down storeys */
function changeStorey(page, down) {
  const { building, storey } = page.chart.shown;
  page.chooseStorey(building.downward[building.downward.indexOf(storey) + down] ?? storey);
}

/** @param {OperatorConsole} page */
function chooseNext(page) {
  const names = [...(page.shown?.peers.keys() ?? [])];
  page.select(names[(names.indexOf(page.chart.selected ?? "") + 1) % names.length] ?? null);
}

/** @param {OperatorConsole} page */
function toggleTarget(page) {
  page.setTarget(page.chart.target ? null : page.chart.shown.center);
}

/** @param {OperatorConsole} page @param {Point} way */
function move(page, [right, down]) {
  const { chart } = page;
  if (!chart.target) return chart.pan(-STEP_PX * right, -STEP_PX * down);
  const step_m = STEP_PX / 4 / chart.view.scale;
  page.setTarget([chart.target[0] + step_m * right, chart.target[1] - step_m * down]);
}

/** @param {OperatorConsole} page */
function offer(page) {
  const { chart, shown } = page;
  const robot = chart.target ? null : (shown?.peers.get(chart.selected ?? "") ?? null);
  const place =
    shown && robot ? (placeOf(shown, robot.name) ?? chart.shown.center) : (chart.target ?? chart.shown.center);
  if (place) page.tap(robot ? null : place, robot, chart.toWindow(place), true);
}

/** @param {OperatorConsole} page @param {number} steps */
function changeSpeed({ feed, playing }, steps) {
  if (!playing) return;
  const speed = SPEEDS[SPEEDS.findIndex((one) => one >= playing.speed) + steps];
  if (speed) feed.play({ speed });
}

/** @param {OperatorConsole} page */
function letGo(page) {
  page.setMarking(false);
  page.setTarget(null);
  if (page.past) page.backToNow();
  else page.select(null);
}
