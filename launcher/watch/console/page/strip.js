/** The timeline of the last minutes: contact, how well the person's position is known, who led, and what failed. */

import { standingOf } from "./crew.js";
import { FONT } from "./map/marks.js";
import { hatching, prepared } from "./map/palette.js";
import { clock, shortened } from "./words.js";

/** @import {Contacts} from "./contacts.js" */
/** @import {History} from "./history.js" */
/** @import {Palette} from "./map/palette.js" */
/** @import {ContactFrame, FaultFrame, Moment, Standing} from "./types.js" */

const NAMES_PX = 62;

/** Room for the pointer at the end. */
const END_PX = 7;
const LEAST_S = 60;
const ROWS = { contact: 1, place: 17, leader: 33, faults: 48, axis: 65 };

/** Height of the row of one person of a crew. The persons' rows replace the first row. */
const PERSON_PX = 12;

/** Least width with which a break or a time of doubtful contact is drawn, however short it is. */
const LEAST_PX = 3;

/** The peers need this long to start and to hear each other. A lack of contact until then is not drawn. */
const STARTS_S = 2;

/** A region of this radius fills its row. */
const FULL_M = 5;

/** @typedef {{from_s: number, to_s: number}} Span */

/** Least distance between two times on the axis. */
const TICK_PX = 75;

/** @type {Record<string, number>} by how much each key moves the time */
const STEPS_S = { ArrowLeft: -1, ArrowRight: 1, ArrowDown: -10, ArrowUp: 10 };

export class Strip {
  /** @type {Span} */
  span = { from_s: 0, to_s: LEAST_S };
  /** @type {string[]} of a crew */
  #persons = [];
  /** The moment on the map. */
  #at_s = 0;

  /**
   * @param {HTMLCanvasElement} canvas
   * @param {(time_s: number) => void} pointed
   */
  constructor(canvas, pointed) {
    this.canvas = canvas;
    const point = (/** @type {PointerEvent} */ event) => {
      const share = (event.offsetX - NAMES_PX) / this.#width;
      pointed(this.span.from_s + Math.min(1, Math.max(0, share)) * (this.span.to_s - this.span.from_s));
    };
    canvas.addEventListener("pointerdown", (event) => {
      canvas.setPointerCapture(event.pointerId);
      point(event);
    });
    canvas.addEventListener("pointermove", (event) => event.buttons && point(event));
    canvas.addEventListener("keydown", (event) => {
      const step_s = STEPS_S[event.key];
      if (!step_s || event.altKey) return;
      event.preventDefault();
      event.stopPropagation(); // elsewhere, the arrow keys move the map
      pointed(this.#at_s + step_s);
    });
  }

  /** @param {string[]} names of a crew's persons; none without a crew */
  setPersons(names) {
    this.#persons = names;
    this.canvas.style.setProperty("--more", `${this.#more_px}px`);
  }

  /** How much higher the strip is than for one person. */
  get #more_px() {
    return Math.max(0, PERSON_PX * this.#persons.length - 14);
  }

  /**
   * @param {History} history
   * @param {{contacts: Contacts, faults: FaultFrame[]}} logs
   * @param {Span} span of time to be shown
   * @param {number} at_s the moment on the map
   * @param {Palette} colours
   */
  draw(history, { contacts, faults }, span, at_s, colours) {
    this.span = { from_s: span.from_s, to_s: Math.max(span.to_s, span.from_s + LEAST_S) };
    this.#at_s = at_s;
    const context = prepared(this.canvas);
    context.font = `500 12px ${FONT}`;
    context.textBaseline = "middle";
    this.#drawContacts(context, contacts, history.at(history.span?.to_s ?? 0)?.time_s ?? 0, colours);
    context.translate(0, this.#more_px);
    context.fillStyle = colours.soft;
    for (const [row, name] of /** @type {const} */ ([
      ["place", "Region"],
      ["leader", "Leader"],
      ["faults", "Faults"],
    ])) {
      context.fillText(name, 0, ROWS[row] + 8);
    }
    this.#drawPlace(context, history, colours);
    this.#drawLeaders(context, history, colours);
    this.#drawFaults(context, faults, colours);
    this.#drawTimes(context, at_s, colours);
    this.canvas.ariaValueMin = String(Math.floor(this.span.from_s));
    this.canvas.ariaValueMax = String(Math.floor(this.span.to_s));
    this.canvas.ariaValueNow = String(Math.floor(at_s));
    this.canvas.ariaValueText = clock(at_s);
  }

  get #width() {
    return Math.max(1, this.canvas.clientWidth - NAMES_PX - END_PX);
  }

  /** @param {number} time_s */
  #x(time_s) {
    const { from_s, to_s } = this.span;
    return NAMES_PX + ((time_s - from_s) / (to_s - from_s)) * this.#width;
  }

  /**
   * Stretches in which something was the same.
   * @template Value
   * @param {History} history
   * @param {(moment: Moment) => Value} read
   * @returns {{value: Value, from_s: number, to_s: number}[]}
   */
  #runs(history, read) {
    /** @type {{value: Value, from_s: number, to_s: number}[]} */
    const runs = [];
    const known = history.span;
    if (!known) return runs;
    const last = Math.min(known.to_s, this.span.to_s - 1);
    for (let second = Math.max(known.from_s, Math.floor(this.span.from_s)); second <= last; second++) {
      const moment = history.at(second);
      if (!moment) continue;
      const value = read(moment);
      const run = runs[runs.length - 1];
      const to_s = second === known.to_s ? moment.time_s : second + 1;
      if (run?.value === value && run.to_s === second) run.to_s = to_s;
      else runs.push({ value, from_s: second, to_s });
    }
    return runs;
  }

  /**
   * @param {CanvasRenderingContext2D} context
   * @param {Contacts} contacts
   * @param {number} known_s the mission time up to which the page has data
   * @param {Palette} colours
   */
  #drawContacts(context, { changes }, known_s, colours) {
    const rows = this.#persons.length ? this.#persons : [null];
    const height = this.#persons.length ? PERSON_PX - 2 : 14;
    for (const [i, person] of rows.entries()) {
      const top = ROWS.contact + i * PERSON_PX;
      context.fillStyle = colours.soft;
      context.fillText(shortened(person ?? "Contact", 9), 0, top + height / 2, NAMES_PX - 4);
      const spells = spellsOf(changes, person, { from_s: this.span.from_s, to_s: Math.min(known_s, this.span.to_s) });
      spells.sort((one, other) => Number(other.standing === "held") - Number(one.standing === "held")); // below all
      for (const { standing, from_s, to_s } of spells) {
        const [x, width] = [this.#x(from_s), Math.max(LEAST_PX, this.#x(to_s) - this.#x(from_s))];
        if (standing === "held") {
          context.fillStyle = colours.held;
          context.fillRect(x, top + height / 4, width, height / 2);
        } else if (standing === "broken") {
          context.fillStyle = hatching(context, colours.broken, 3);
          context.fillRect(x, top, width, height);
          context.strokeStyle = colours.broken;
          context.strokeRect(x + 0.5, top + 0.5, width - 1, height - 1);
        } else if (standing !== "outside") {
          context.fillStyle = colours[standing];
          context.fillRect(x, top + 1, width, height - 2);
        }
      }
    }
  }

  /** @param {CanvasRenderingContext2D} context @param {History} history @param {Palette} colours */
  #drawPlace(context, history, colours) {
    const radii = this.#runs(history, largestRegion_m);
    context.fillStyle = colours.person;
    for (const { value, from_s, to_s } of radii) {
      const height = value === null ? 0 : 2 + 12 * Math.min(1, value / FULL_M);
      context.fillRect(this.#x(from_s), ROWS.place + 14 - height, this.#x(to_s) - this.#x(from_s) + 0.5, height);
    }
  }

  /** @param {CanvasRenderingContext2D} context @param {History} history @param {Palette} colours */
  #drawLeaders(context, history, colours) {
    for (const { value, from_s, to_s } of this.#runs(history, whoLeads)) {
      const [x, width] = [this.#x(from_s), this.#x(to_s) - this.#x(from_s) - 2];
      if (!value || width < 1) continue;
      context.fillStyle = colours.faint;
      context.beginPath();
      context.roundRect(x, ROWS.leader, width, 14, 3);
      context.fill();
      context.fillStyle = colours.ink;
      const text = shortened(value, 16);
      if (context.measureText(text).width < width - 8) context.fillText(text, x + 5, ROWS.leader + 7.5);
    }
  }

  /** @param {CanvasRenderingContext2D} context @param {FaultFrame[]} faults @param {Palette} colours */
  #drawFaults(context, faults, colours) {
    context.strokeStyle = colours.ink;
    context.fillStyle = colours.broken;
    context.lineWidth = 2;
    for (const { time_s, cause } of faults) {
      if (time_s < this.span.from_s) continue;
      const x = this.#x(time_s);
      context.beginPath();
      if (cause === "silent") {
        context.moveTo(x - 3.5, ROWS.faults + 4);
        context.lineTo(x + 3.5, ROWS.faults + 11);
        context.moveTo(x - 3.5, ROWS.faults + 11);
        context.lineTo(x + 3.5, ROWS.faults + 4);
        context.stroke();
      } else {
        context.moveTo(x - 6, ROWS.faults + 14);
        context.lineTo(x, ROWS.faults + 3);
        context.lineTo(x + 6, ROWS.faults + 14);
        context.fill();
      }
    }
  }

  /** @param {CanvasRenderingContext2D} context @param {number} at_s @param {Palette} colours */
  #drawTimes(context, at_s, colours) {
    const { from_s, to_s } = this.span;
    const most = Math.min(8, this.#width / TICK_PX);
    const step = [10, 15, 30, 60, 120, 300, 600, 1800, 3600].find((one) => (to_s - from_s) / one <= most) ?? 7200;
    context.fillStyle = colours.soft;
    for (let time_s = Math.ceil(from_s / step) * step; time_s <= to_s; time_s += step) {
      const text = clock(time_s);
      const x = Math.min(this.#x(time_s), this.canvas.clientWidth - context.measureText(text).width);
      context.fillText(text, x, ROWS.axis + 7);
    }
    const x = this.#x(Math.min(at_s, to_s));
    context.fillStyle = colours.ink;
    context.fillRect(x - 1, -this.#more_px, 2, ROWS.axis + this.#more_px);
    context.beginPath();
    context.arc(x, ROWS.axis - 2, 5, 0, 2 * Math.PI);
    context.fill();
  }
}

/**
 * The intervals within a span of time in which the state of contact stayed the same.
 * @param {ContactFrame[]} changes
 * @param {string | null} person of a crew; null: the only one
 * @param {Span} span
 */
function spellsOf(changes, person, span) {
  /** @type {(Span & {standing: Standing | "outside"})[]} */
  const spells = [];
  for (const [i, { time_s, team, persons, states }] of changes.entries()) {
    const [from_s, to_s] = [Math.max(time_s, span.from_s), Math.min(changes[i + 1]?.time_s ?? Infinity, span.to_s)];
    if (to_s < from_s) continue;
    const [{ holds }, state] = person ? [persons[person], states[person]] : [team, /** @type {const} */ ("kept")];
    const { standing } = standingOf({ contact: { holds, state }, outside: state === "outside" });
    const last = spells.at(-1);
    if (last?.standing === standing) last.to_s = to_s;
    else spells.push({ standing, from_s, to_s });
  }
  const isStarting = spells.length > 1 && spells[0].standing === "broken" && spells[0].to_s < STARTS_S;
  return isStarting ? spells.slice(1) : spells;
}

/** The radius of the largest region of a person who is inside; null: there is none. @param {Moment} moment */
function largestRegion_m({ persons }) {
  const radii_m = persons.flatMap(({ within_m, outside }) => (outside || within_m === null ? [] : [within_m]));
  return radii_m.length ? Math.max(...radii_m) : null;
}

/** @param {Moment} moment */
function whoLeads({ chain }) {
  return chain?.leader ?? (chain?.acting ? `${shortened(chain.acting, 11)} acts` : null);
}
