/** Shows the editor's state in the header and the side panel. Names from users and files are never read as HTML. */

import { drawSmall, zonesOf } from "./drawing.js";
import { fill, keep, part, setText } from "./lists.js";
import { KEEP_OUT, looksOf, SLOW } from "./map/zones.js";
import { beside, instruct, isOpen, STEPS, stepsOf } from "./steps.js";
import { sentence } from "./words.js";

/** @import {Draft, Reading, Remedy, Sizing, Team, Work} from "./drafts.js" */
/** @import {Editor} from "./editor.js" */

/** The text of each remedy's button. */
const REMEDIES = {
  heeds: "Try with a person who waits",
  faster: "Choose faster robots",
  base: "Move the base station",
  doors: "Check the doors",
  smaller: "Choose smaller robots",
};

/** The options of a picture that have a field of their own. */
export const PICTURE_OPTIONS = ["kind", "walls", "colour", "frame"];

/** Put a command that a sentence has in backticks, for the terminal, into quotes. @param {string} text */
export function withQuotes(text) {
  return text.replace(/`(sightline[^`]*)`/g, "“$1”");
}

/** Whether a save is under way. During other work, a click on Save waits its turn. @param {Work} work */
export function isSaving({ busy }) {
  return busy === "Saving" || busy === "Starting the mission";
}

/** @param {string} id of an input, a select or a button */
export function field(id) {
  return /** @type {HTMLInputElement} */ (part(id));
}

/** @param {string} name */
export function readingField(name) {
  return /** @type {HTMLInputElement} */ (part("reading").querySelector(`[name="${name}"]`));
}

/** @param {Editor} editor */
export function showControls(editor) {
  const { draft, work, step } = editor;
  for (const element of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-for]"))) {
    element.hidden = !element.dataset.for?.split(" ").includes(step);
  }
  showSteps(editor);
  showPlan(editor);
  showLegend(editor);
  showRooms(editor);
  showReadings(editor);
  if (draft?.team) showTeam(editor, draft.team);
  if (work) showWork(work, draft?.team ?? null);
  if (work) showSaveButtons(work, draft);
  showScenarioSteps(draft);
  showRemedies(editor);
}

/**
 * The positions that the search has chosen, unless the draft's base station is already at the chosen position.
 * @param {Sizing | null | undefined} sizing
 * @param {Team | null | undefined} team
 */
export function betterPlace(sizing, team) {
  return sizing?.places.find(
    ({ chosen, suggested, position }) => chosen && !suggested && String(position) !== String(team?.base),
  );
}

/**
 * Write the draft's own values into the forms. This is done only when the values change, so that no typing is lost.
 * @param {Draft} draft
 */
export function fillForms({ levels, level, options, refusal }) {
  const prompt = level ? [] : [new Option("Choose one", "")];
  const choices = levels.map((name) => new Option(name === "all" ? "All, as a building" : name, name));
  part("level").replaceChildren(...prompt, ...choices);
  field("level").value = level;
  const values = new Map(options);
  for (const name of PICTURE_OPTIONS) readingField(name).value = values.get(name) ?? "";
  readingField("text").value = values.get("") ?? "";
  if (!refusal) return;
  part("options").setAttribute("open", "");
  part("controls").scrollTop = 0;
}

/** @param {Editor} editor */
function showSteps(editor) {
  const { draft, step, sheet, connected } = editor;
  Object.assign(document.body.dataset, { step, connected });
  setText(part("title"), connected ? STEPS[step].title : "No connection");
  const detail = editor.storeys.hint || instruct(step, sheet.tool, draft);
  const command = editor.work?.saving.command;
  const remedy = command
    ? `Your draft is kept. To go on with it, run: ${command}`
    : "This page works while “sightline new” runs in its terminal.";
  setText(part("detail"), connected ? detail : remedy);
  const order = stepsOf(draft);
  keep(part("steps"), order, String, (entry, one) => {
    const button = buttonOf(entry, () => editor.leaveFor(one));
    fill(button, [
      ["i", String(order.indexOf(one) + 1)],
      ["span", STEPS[one].label],
    ]);
    button.disabled = !isOpen(one, draft);
    button.ariaCurrent = one === step ? "step" : null;
    button.title = one === "scale" && draft && !draft.is_picture ? "This file has a scale of its own" : "";
  });
  for (const button of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("button[data-tool]"))) {
    button.ariaPressed = String(button.dataset.tool === sheet.tool);
  }
  const next = beside(step, 1, draft);
  setText(part("next"), next ? `Next: ${STEPS[next].label}` : "Next");
  field("next").disabled = !next;
  part("next").hidden = step === "run";
  part("back").hidden = step === "plan";
  field("undo").disabled = !editor.canUndo;
  field("redo").disabled = !editor.canRedo;
}

/** @param {Editor} editor */
function showPlan({ draft, step, ruler }) {
  const floor = draft?.floor;
  part("drop").hidden = Boolean(floor || draft?.bounds || draft?.levels.length);
  part("chosen").hidden = !draft;
  part("level-field").hidden = !draft?.levels.length;
  part("size").hidden ||= !floor;
  part("options").hidden ||= !draft || (step === "plan" && (draft.is_picture || !draft.refusal));
  setText(part("choose"), draft ? "Choose another file" : "Choose a file");
  if (draft?.building) setText(part("choose"), "Choose another file for this storey");
  setText(part("refusal"), draft?.refusal ? `${withQuotes(draft.refusal)}.` : "");
  if (!draft) return;
  setText(part("file"), draft.file);
  setText(part("level-word"), draft.is_picture ? "Page" : "Level");
  part("picture-options").hidden = !draft.is_picture;
  part("file-options").hidden = draft.is_picture;
  field("length").disabled = field("set-scale").disabled = !(ruler ?? draft.ruler);
  field("length").placeholder = field("length").disabled ? "Click two points first" : "";
  part("assumed").hidden = !draft.assumptions.length;
  showLines("assumptions", draft.assumptions.map(sentence));
  const cutOff = `${area(floor?.cut_off_m2 ?? 0)} lie behind walls, and are left out. If a door leads there, draw it.`;
  setText(part("cut-off"), floor?.cut_off.length ? cutOff : "");
  if (!floor) return;
  setText(part("sides"), `${floor.sides_m.map((side) => side.toFixed(1)).join(" × ")} m`);
  setText(part("area"), `${area(floor.area_m2)} to walk on`);
}

/** @param {Editor} editor */
function showLegend({ draft, step, work }) {
  const floor = step === "plan" || step === "scale" ? null : draft?.floor;
  const isChecked = floor && step === "floor";
  const zones = draft ? looksOf(zonesOf(draft, step)) : [];
  const entries = [
    isChecked && ["floor", "floor"],
    isChecked && draft?.bounds && ["left-out", "wall or left out"],
    isChecked && draft?.doubts.length && ["doubt", "in doubt"],
    step === "lay" && ["floor", "this storey"],
    step === "lay" && ["drawn", `storey “${draft?.building?.beneath}”`],
    floor?.see_through.length && ["see-through", "see-through"],
    floor?.cut_off.length && ["cut-off", "cut off"],
    floor?.unexplored.length && ["unexplored", "unexplored"],
    isChecked && draft?.strokes.length && ["drawn", "drawn by you"],
    zones.includes(KEEP_OUT) && ["keep-out", KEEP_OUT.name],
    zones.includes(SLOW) && ["slow", SLOW.name],
    step === "run" && work?.sizing?.weak_places.length && ["weak", "contact broke here; 1 is the worst place"],
  ].filter((entry) => Array.isArray(entry));
  keep(part("legend"), entries, String, (entry, [look, text]) => {
    fill(entry, [
      ["i", ""],
      ["span", text],
    ]);
    entry.children[0].className = look;
  });
}

/** @param {Editor} editor */
function showReadings(editor) {
  const { draft, picture, sheet } = editor;
  part("other-readings").hidden = !draft?.readings.length;
  if (!draft) return;
  const key = (/** @type {Reading} */ { label }) => `${draft.picture} ${picture.complete} ${draft.options} ${label}`;
  keep(part("readings"), draft.readings, key, (entry, { label, options, rings }) => {
    if (entry.children.length) return;
    const button = buttonOf(entry, () => editor.readWith(options));
    fill(button, [
      ["canvas", ""],
      ["span", sentence(label).slice(0, -1)],
    ]);
    drawSmall(/** @type {HTMLCanvasElement} */ (button.children[0]), draft, picture, rings, sheet.colours);
  });
}

/** @param {Editor} editor */
function showRooms(editor) {
  const rooms = editor.draft?.rooms ?? [];
  part("no-rooms").hidden = rooms.length > 0;
  keep(
    part("rooms"),
    rooms,
    ({ name, middle }) => `${middle} ${name}`,
    (entry, { name, middle, is_numbered }) => {
      fill(entry, [
        ["span", name],
        ["button", "Remove"],
      ]);
      buttonOf(entry, () => editor.send({ kind: "room", room: { position: middle, name: "" } })).hidden = is_numbered;
    },
  );
}

/** @param {Editor} editor @param {Team} team */
function showTeam(editor, team) {
  setText(part("team-fault"), team.fault && sentence(team.fault));
  showChoice("kinds", team.kinds, team.robot, (robot) => editor.send({ kind: "robots", robot }));
  showChoice("radios", team.radios, team.radio, (radio) => editor.send({ kind: "robots", radio }));
  showLines("warnings", team.warnings, "warning");
  field("count").min = String(Math.min(1, team.count)); // an opened scenario may have no robots
  if (document.activeElement !== part("count")) field("count").value = String(team.count);
  if (document.activeElement !== part("north")) field("north").value = String(team.north_deg ?? "");
  Object.assign(field("heeds"), { checked: team.heeds, disabled: team.is_slow });
  const rough = `Rough answer, not simulated: about ${team.rough_count} robot${team.rough_count === 1 ? "" : "s"}. “How many robots?” in the next step tests that.`;
  setText(part("rough"), team.rough_count ? rough : "");
}

/**
 * A button for each of some choices.
 * @param {string} id of the list that holds the buttons
 * @param {[name: string, label: string][]} choices each label is a title, a colon, and details
 * @param {string} chosen
 * @param {(name: string) => void} choose
 */
function showChoice(id, choices, chosen, choose) {
  keep(part(id), choices, String, (entry, [name, label]) => {
    const button = buttonOf(entry, () => choose(name));
    const [title, details] = label.split(": ");
    fill(button, [
      ["span", title],
      ["small", details],
    ]);
    button.ariaPressed = String(name === chosen);
  });
}

/** @param {Work} work @param {Team | null} team */
function showWork({ busy, compiling, mission, sizing, sizing_fault, report }, team) {
  part("busy").hidden = !busy;
  setText(part("busy"), `${busy} …`);
  const once = "Sightline compiles its simulation once after an installation. Trials wait a minute or two for that.";
  setText(part("compiling"), compiling ? once : "");
  showLink("mission", mission);
  showLink("report", report);
  setText(part("sizing-fault"), withQuotes(sizing_fault));
  part("sizing").hidden = !sizing;
  if (!sizing) return;
  part("searching").hidden = sizing.finished;
  part("finish").hidden = !sizing.progress; // before the first tour begins, there is no search to end
  part("progress").setAttribute("value", String(sizing.progress));
  setText(part("headline"), sizing.headline || "Looking at the floor …");
  showLines("remarks", [sizing.with_routers, ...sizing.remarks].filter(Boolean));
  const [moves, differs] = [Boolean(betterPlace(sizing, team)), sizing.robots !== team?.count];
  part("adopt").hidden = !sizing.finished || !sizing.robots || !(moves || differs);
  const number = `Take ${sizing.robots}, not ${team?.count}${moves ? ", and that position" : ""}`;
  setText(part("adopt"), differs ? number : "Take that position");
}

/** @param {Work} work @param {Draft | null} draft */
function showSaveButtons(work, draft) {
  const isRefused = !draft?.team || Boolean(draft.team.fault);
  field("save").disabled = isSaving(work) || (isRefused && !draft?.scenario);
  field("watch").disabled = isSaving(work) || isRefused || Boolean(draft?.scenario?.fault);
  field("size-team").disabled = field("watch").disabled || work.sizing?.finished === false;
}

/** Hide what does not apply to the user's scenario, and all of the team if that cannot be read. @param {Draft | null} draft */
function showScenarioSteps(draft) {
  part("new-person").hidden = Boolean(draft?.scenario);
  if (draft?.scenario?.is_readable !== false) return;
  for (const element of document.querySelectorAll('[data-for="places"], [data-for="robots"]')) {
    element.setAttribute("hidden", "");
  }
}

/** A button for each remedy that the remarks name. @param {Editor} editor */
function showRemedies(editor) {
  const { sizing, busy } = editor.work ?? {};
  const label = (/** @type {Remedy} */ { kind, time_s }) =>
    kind === "time" ? `Try ${(time_s ?? 0) / 60} minutes` : REMEDIES[kind];
  keep(part("remedies"), sizing?.remedies ?? [], label, (entry, remedy) => {
    const button = buttonOf(entry, () => editor.apply(remedy));
    Object.assign(button, { className: "plain", disabled: Boolean(busy) });
    setText(button, label(remedy));
  });
}

/** @param {string} id of a list @param {string[]} lines @param {string} look */
function showLines(id, lines, look = "") {
  keep(part(id), lines, String, (entry, line) => {
    entry.className = look;
    setText(entry, withQuotes(line).replace(/(\d) (?=(m|m²|m\/s|%)(?![a-z]))/g, "$1\u00a0")); // a unit stays with its number
  });
}

/** @param {string} id @param {string} address empty if there is nothing to link to */
function showLink(id, address) {
  part(id).hidden = !address;
  if (address) part(id).setAttribute("href", address);
}

/** The button of a list's entry. The first call makes it. @param {HTMLElement} entry @param {() => void} act */
export function buttonOf(entry, act) {
  const button = entry.querySelector("button") ?? entry.appendChild(document.createElement("button"));
  button.onclick = act;
  return button;
}

/** @param {number} area_m2 */
function area(area_m2) {
  return `${Math.max(1, Math.round(area_m2)).toLocaleString("en")} m²`;
}
