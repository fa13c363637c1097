/** The editor's page. The server keeps the draft; the page keeps only the step, the view and unfinished gestures. */

import { betterPlace, field, fillForms, PICTURE_OPTIONS, readingField, showControls, withQuotes } from "./controls.js";
import { Doubts } from "./doubts.js";
import { drawDraft } from "./drawing.js";
import { Feed } from "./feed.js";
import { fill, part } from "./lists.js";
import { showScale } from "./map/scale.js";
import { toBuilding, toPlan } from "./poses.js";
import { Question } from "./question.js";
import { Saving } from "./saving.js";
import { Sheet } from "./sheet.js";
import { beside, firstStep, isOpen, ORDER, STEPS, showsTeam } from "./steps.js";
import { Storeys } from "./storeys.js";
import { upload } from "./upload.js";
import { sentence } from "./words.js";

/** @import {Draft, EditorFrame, Option, Remedy, Step, Tool, Work} from "./drafts.js" */
/** @import {Answer, Point} from "./types.js" */

/** A note is shown for this long, or until the next request. */
const NOTE_MS = 10000;

export class Editor {
  /** @type {Draft | null} */
  draft = null;
  /** @type {Work | null} */
  work = null;
  /** @type {Step} */
  step = "plan";
  canUndo = false;
  canRedo = false;
  connected = false;
  /** @type {[Point, Point] | null} the ends of the ruler, until the user has given their distance */
  ruler = null;
  sheet = new Sheet(
    /** @type {HTMLCanvasElement} */ (part("sheet")),
    (context) => this.#draw(context),
    (start, end) => this.#mark(start, end),
  );
  #feed = new Feed(
    (frame) => this.#take(/** @type {EditorFrame} */ (/** @type {unknown} */ (frame))),
    (connected) => {
      this.connected = connected;
      this.show();
    },
    () => {},
  );
  picture = new Image();
  storeys = new Storeys(this);
  #saving = new Saving(this);
  #question = new Question(this);
  #doubts = new Doubts(this);
  /** @type {Point | null} a position in the room whose name is being typed */
  #naming = null;
  #asksTeam = false;

  begin() {
    this.picture.onload = () => this.show();
    this.#doubts.listen();
    this.storeys.listen();
    this.#saving.listen();
    this.#question.listen();
    this.#listenToFiles();
    this.#listenToTools();
    this.#listenToForms();
    this.#feed.connect();
  }

  /** @param {Step | undefined} step @param {Tool} [tool] replaces the step's default tool */
  goTo(step, tool) {
    if (!step) return;
    [this.step, this.storeys.flight] = [step, null];
    history.replaceState(null, "", `#${step}`);
    this.sheet.take(tool ?? STEPS[step].tool);
    part("notes").replaceChildren();
    this.#frame();
    this.show();
  }

  /** Go to a step that the user has chosen, unless that would drop a value unseen. @param {Step | undefined} step */
  leaveFor(step) {
    if (this.isFilledIn()) this.goTo(step);
  }

  /** Whether all visible fields are valid. Otherwise the first invalid field says why. */
  isFilledIn() {
    const fields = [...part("controls").querySelectorAll("input")];
    return fields.every((one) => one.id === "name" || !one.checkVisibility() || one.reportValidity());
  }

  /**
   * Send a request. If it is refused, show the reason.
   * @param {object} request
   * @param {boolean} keepsNote whether the last note stays
   * @returns {Promise<boolean>}
   */
  async send(request, keepsNote = false) {
    if (!keepsNote) part("notes").replaceChildren();
    if (!this.connected) return this.#note({ accepted: false, text: "There is no connection to the editor" });
    return this.#note(await this.#feed.request(request));
  }

  /** Read the plan again. The chosen options replace those with the same keys. @param {Option[]} chosen */
  readWith(chosen) {
    if (!this.draft) return;
    const kept = this.draft.options.filter(([key]) => !chosen.some(([other]) => other === key));
    const options = [...kept, ...chosen.filter(([, value]) => value)];
    this.send({ kind: "reading", level: field("level").value || this.draft.level, options });
  }

  /** Search again with a remedy, or go to the step in which the user applies it. @param {Remedy} remedy */
  async apply({ kind, time_s }) {
    if (kind === "faster" || kind === "smaller") return this.goTo("robots");
    if (kind === "base") return this.goTo("places");
    if (kind === "doors") return this.goTo("floor");
    if (kind === "heeds" && !(await this.send({ kind: "robots", heeds: true }))) return;
    if (time_s) {
      const known = part("time").querySelector(`[value="${time_s}"]`);
      if (!known) part("time").append(new Option(`${time_s / 60} min`, String(time_s)));
      field("time").value = String(time_s);
    }
    this.#saving.save("size");
  }

  /** Accept the recommended number of robots, and the position of the base station that this number assumes. */
  async #adopt() {
    const [count, place] = [this.work?.sizing?.robots ?? null, betterPlace(this.work?.sizing, this.draft?.team)];
    const request = place ? { kind: "answer", base: place.position, start: place.start } : { kind: "robots" };
    if ((await this.send({ ...request, count })) && !this.work?.lines_question) this.#saving.save(null);
  }

  /** @param {Pick<Answer, "accepted" | "text">} answer */
  #note({ accepted, text }) {
    // A file's name keeps its letters.
    if (!accepted) this.#tell(withQuotes(/^\S+\.\w/.test(text) ? text : sentence(text)), "refused");
    return accepted;
  }

  /** @param {string} text @param {"refused" | "done"} look */
  #tell(text, look) {
    const note = document.createElement("li");
    note.className = look;
    fill(note, [["span", text]]);
    part("notes").replaceChildren(note);
    setTimeout(() => note.remove(), NOTE_MS);
  }

  /** @param {EditorFrame} frame */
  #take(frame) {
    if (frame.kind === "work") {
      const { name } = frame.saving;
      if (name !== this.work?.saving.name) field("name").value = name;
      this.work = frame;
      return this.show();
    }
    this.canUndo = frame.can_undo;
    this.canRedo = frame.can_redo;
    this.#takeDraft(frame.draft);
    if (frame.step && frame.step !== this.step && isOpen(frame.step, frame.draft)) this.goTo(frame.step);
    if (frame.note) this.#tell(frame.note, "done");
  }

  /** @param {Draft | null} draft */
  #takeDraft(draft) {
    const before = this.draft;
    this.draft = draft;
    this.#asksTeam = false;
    if (!draft) return this.goTo("plan");
    const reading = (/** @type {Draft | null} */ one) =>
      JSON.stringify([one?.file, one?.level, one?.options, one?.building?.shown]);
    if (reading(draft) !== reading(before)) {
      const { view } = this.sheet;
      fillForms(draft);
      this.#doubts.restart();
      const [from, to] = [before, draft].map((one) => one?.building?.storeys[one.building.shown].pose);
      // The view stays at the same place of the building, where the user looks for the other end of the stairs.
      if (from && to && this.step === "stairs") view.center = toPlan(to, toBuilding(from, view.center));
      else view.whole = true;
      this.ruler = null;
    }
    if (!field("name").value || (before && offeredName(draft) !== offeredName(before))) {
      field("name").value = this.work?.saving.name || offeredName(draft);
    }
    if (draft.picture && draft.picture !== before?.picture) this.picture.src = draft.picture;
    const reloaded = ORDER.find((step) => `#${step}` === location.hash && step !== "plan");
    const step = before ? this.step : reloaded;
    if (!step || !isOpen(step, draft)) return this.goTo(firstStep(draft));
    if (!before) return this.goTo(step);
    const countStoreys = (/** @type {Draft} */ { building }) => building?.storeys.length ?? 1;
    if (before.scenario && countStoreys(draft) > countStoreys(before)) return this.goTo(firstStep(draft));
    this.#frame();
    this.show();
  }

  /** Let the view take in the whole picture until the floor is checked, and then only the floor. */
  #frame() {
    const { bounds, floor, building } = this.draft ?? {};
    const corners = floor ? [...floor.rings[0], ...floor.cut_off.flat()] : [];
    if (bounds && (!floor || ORDER.indexOf(this.step) <= ORDER.indexOf("floor"))) {
      corners.push([bounds[0], bounds[1]], [bounds[2], bounds[3]]);
    }
    if (building && this.step === "lay") {
      corners.push(...building.floor_beneath.flat().map((at) => toPlan(building.storeys[building.shown].pose, at)));
    }
    if (corners.length) this.sheet.view.setBounds(corners, false);
  }

  /** Bring the whole page up to date. */
  show() {
    showControls(this);
    this.storeys.show();
    this.#doubts.show();
    this.#saving.show();
    this.#question.show();
    this.sheet.touch();
    const lacksTeam = this.draft?.floor && !this.draft.team && this.draft.scenario?.is_readable !== false;
    if (showsTeam(this.step) && this.connected && lacksTeam && !this.#asksTeam) {
      this.#asksTeam = true;
      this.send({ kind: "do", what: "team" }, true);
    }
  }

  /** @param {CanvasRenderingContext2D} context */
  #draw(context) {
    const { draft, step, sheet } = this;
    part("scale").hidden = !draft || draft.needs_scale || !(draft.floor || draft.bounds);
    if (!draft) return;
    showScale(part("scale"), sheet.view.scale);
    const [ruler, sizing] = [this.ruler ?? draft.ruler, this.work?.sizing ?? null];
    const [asked, flight] = [this.#doubts.asked, this.storeys.flight?.path ?? []];
    drawDraft(context, sheet, { draft, step, picture: this.picture, ruler, sizing, asked, flight });
    if (!this.#naming) return;
    const [x, y] = sheet.view.toScreen(this.#naming);
    const left = Math.min(Math.max(x, 100), sheet.view.width - 100);
    Object.assign(part("naming").style, { left: `${left}px`, top: `${y}px` });
  }

  /** @param {Point} start @param {Point} end */
  async #mark(start, end) {
    const { tool } = this.sheet;
    if (tool === "ruler") {
      this.ruler = [start, end];
      this.show();
      field("length").value = "";
      field("length").focus();
    } else if (tool === "name") {
      this.#beginName(start);
    } else if (tool === "base" || tool === "start") {
      const isPlaced = await this.send({ kind: "place", who: tool, position: start });
      if (isPlaced && this.sheet.tool === "base") this.#takeTool("start");
    } else if (tool === "shift" || tool === "turn") {
      const isLaid = await this.send({ kind: "lay", how: tool, own: start, to: end });
      if (isLaid && this.sheet.tool === "shift") this.#takeTool("turn");
    } else if (tool === "stairs") {
      this.storeys.click(start);
    } else if (tool === "lift") {
      this.send({ kind: "lift", corners: [start, end], form: field("lift-kind").value });
    } else if (tool !== "move") {
      this.send({ kind: "stroke", stroke: { tool, start, end } });
    }
  }

  /** @param {Tool} tool */
  #takeTool(tool) {
    this.storeys.flight = null;
    this.sheet.take(tool);
    this.show();
  }

  /** @param {Point} position */
  #beginName(position) {
    const room = this.draft?.rooms.find(({ outline }) => encloses([outline], position));
    if (!room && !encloses(this.draft?.floor?.rings ?? [], position)) {
      this.#note({ accepted: false, text: "There is no floor here. Click inside a room." });
      return;
    }
    this.#naming = position;
    field("room-name").value = field("room-name").defaultValue = room?.name ?? "";
    part("naming").hidden = false;
    field("room-name").focus({ preventScroll: true });
    field("room-name").select();
    this.sheet.touch();
  }

  /** @param {boolean} keeps whether what was typed counts */
  #endName(keeps) {
    const [position, { value, defaultValue }] = [this.#naming, field("room-name")];
    this.#naming = null;
    part("naming").hidden = true;
    if (position && keeps && value !== defaultValue) this.send({ kind: "room", room: { position, name: value } });
  }

  /** @param {File[]} files @param {"open" | "add"} what */
  async #open(files, what = "open") {
    if (!files.length) return;
    part("notes").replaceChildren();
    const isOpened = this.#note(await upload(files, (request) => this.#feed.request(request), what));
    if (!isOpened || !this.draft || this.work?.lines_question) return;
    const notes = [...part("notes").children]; // they tell what has become of the previous plan
    this.goTo(firstStep(this.draft));
    part("notes").replaceChildren(...notes);
  }

  #listenToFiles() {
    part("choose").onclick = () => part("files").click();
    part("files").onchange = () => {
      this.#open([...(field("files").files ?? [])]);
      field("files").value = "";
    };
    part("add-storey").onclick = () => part("storey-files").click();
    part("storey-files").onchange = () => {
      this.#open([...(field("storey-files").files ?? [])], "add");
      field("storey-files").value = "";
    };
    window.ondragover = (event) => {
      event.preventDefault();
      document.body.classList.add("dropping");
    };
    window.ondragleave = () => document.body.classList.remove("dropping");
    window.ondrop = (event) => {
      event.preventDefault();
      document.body.classList.remove("dropping");
      this.#open([...(event.dataTransfer?.files ?? [])], event.target === part("add-storey") ? "add" : "open");
    };
  }

  #listenToTools() {
    for (const button of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("button[data-tool]"))) {
      button.onclick = () => this.#takeTool(/** @type {Tool} */ (button.dataset.tool));
    }
    part("nearer").onclick = () => this.sheet.zoom(1.5);
    part("farther").onclick = () => this.sheet.zoom(1 / 1.5);
    part("whole").onclick = () => this.sheet.fit();
    part("undo").onclick = () => this.send({ kind: "do", what: "undo" });
    part("redo").onclick = () => this.send({ kind: "do", what: "redo" });
    part("next").onclick = () => this.leaveFor(beside(this.step, 1, this.draft));
    part("back").onclick = () => this.leaveFor(beside(this.step, -1, this.draft));
    part("finish").onclick = () => this.send({ kind: "do", what: "finish" });
    part("adopt").onclick = () => this.#adopt();
    window.onkeydown = ({ key, ctrlKey, metaKey, shiftKey, target }) => {
      if (key === "Escape") this.#endName(false);
      if (key === "Escape") this.storeys.cancel();
      if (!(ctrlKey || metaKey) || target instanceof HTMLInputElement) return;
      if (key.toLowerCase() === "z") part(shiftKey ? "redo" : "undo").click();
      if (key === "y") part("redo").click();
    };
  }

  #listenToForms() {
    const onSubmit = (/** @type {string} */ id, /** @type {() => void} */ act) =>
      part(id).addEventListener("submit", (event) => {
        event.preventDefault();
        act();
      });
    onSubmit("measure", () => this.#setScale());
    onSubmit("reading", () => this.#readAgain());
    onSubmit("naming", () => part("sheet").focus());
    part("room-name").onblur = () => this.#endName(true);
    part("level").onchange = () => this.#readAgain();
    part("heeds").onchange = () => this.send({ kind: "robots", heeds: field("heeds").checked });
    part("north").onchange = () =>
      field("north").reportValidity() &&
      this.send({ kind: "north", north_deg: field("north").value ? field("north").valueAsNumber : null });
    part("count").onchange = () =>
      field("count").reportValidity() && this.#setCount(field("count").valueAsNumber || null);
  }

  /** Send a number. If it is not taken, the field shows the draft's number again. @param {number | null} count */
  async #setCount(count) {
    await this.send({ kind: "robots", count });
    if (this.draft?.team && field("count").valueAsNumber === count)
      field("count").value = String(this.draft.team.count);
  }

  #setScale() {
    const ruler = this.ruler ?? this.draft?.ruler;
    const length_m = Number(field("length").value.replace(",", ".").replace(/m\s*$/, ""));
    if (length_m >= 0.01 && length_m <= 1e4) this.send({ kind: "scale", ruler, length_m });
    else this.#note({ accepted: false, text: "Type the distance in metres, such as 12.5" });
  }

  #readAgain() {
    if (!this.draft) return;
    const keys = this.draft.is_picture ? PICTURE_OPTIONS : [""];
    this.readWith(keys.map((key) => [key, readingField(key || "text").value.trim()]));
  }
}

/** The name that is offered for a draft's files. @param {Draft} draft */
function offeredName({ building, file }) {
  return building?.name ?? file.replace(/(\.building)?\.[^.]*$/, "");
}

/** Whether a position lies within an odd number of rings. @param {Point[][]} rings @param {Point} position */
function encloses(rings, [x, y]) {
  const crossed = rings.flatMap((ring) =>
    ring.filter(([x0, y0], index) => {
      const [x1, y1] = ring[(index + 1) % ring.length];
      return y0 > y !== y1 > y && x < x0 + ((y - y0) / (y1 - y0)) * (x1 - x0);
    }),
  );
  return crossed.length % 2 === 1;
}

new Editor().begin();
