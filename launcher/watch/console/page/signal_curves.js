/** Each link of the routes, with a curve of its measured signal. After a break, the last route stays in view. */

import { linkKey } from "./link_reports.js";
import { keep, part, setText } from "./lists.js";
import { gradeOf, inDbm } from "./signal_words.js";
import { called, share, shortened } from "./words.js";

/** @import {History} from "./history.js" */
/** @import {Moment, Reading, SignalScale} from "./types.js" */

const SHOWN_S = 60;

/** All curves share one scale, which reaches `BELOW_DB` below and `ABOVE_DB` above the sensitivity. */
const BELOW_DB = 8;
const ABOVE_DB = 48;

const SVG = "http://www.w3.org/2000/svg";

/**
 * @param {HTMLElement} section
 * @param {Moment} moment the curves end there
 * @param {History} history
 */
export function showSignals(section, moment, history) {
  const { time_s, signals, signalScale: scale } = moment;
  const moments = [...history.between(time_s - SHOWN_S, time_s), moment];
  const links = routedLinks(moments).map((link) => ({ ...link, readings: readingsOf(link.key, moments) }));
  const isMeasured = links.some(({ readings }) => readings.length);
  section.classList.toggle("measured", isMeasured);
  const lack = links.length ? `None is measured on the ${moment.isCrew ? "routes" : "route"}.` : "No route is known.";
  setText(part("signals-note"), isMeasured ? `last ${SHOWN_S} s; dashed: ${inDbm(scale.sensitivity_dbm)}` : lack);
  // The width depends on the team's size. Otherwise the timeline would jump whenever the route changes.
  section.style.setProperty("--most", String(moment.peers.size - 1));
  const list = part("curves");
  const listed = list.children.length;
  keep(
    list,
    isMeasured ? links : [],
    ({ key }) => key,
    (entry, { key, ends, isFormer, readings }) => {
      if (!entry.children.length) {
        const [name, former, value] = ["b", "small", "span"].map((tag) => document.createElement(tag));
        entry.append(name, value, makeChart(), former);
      }
      const [name, value, chart, former] = entry.children;
      const now = signals.get(key);
      setText(name, ends.map((end) => shortened(called(end), 9)).join(" – "));
      chart.lastElementChild?.setAttribute("d", curve(readings, time_s, scale));
      setText(former, isFormer ? "last route" : "");
      setText(value, now ? describeReading(now, scale) : "not measured");
      entry.className = now ? gradeOf(now.signal_dbm, scale).grade : "";
      const delivered = now ? `: ${share(now.delivery)} of the recent messages got through` : "";
      entry.title = ends.map((end) => called(end)).join(" – ") + delivered;
    },
  );
  if (list.children.length !== listed) list.scrollLeft = list.scrollWidth; // the person's end changes most
}

/** Such as "−76 dBm, weak". @param {Reading} reading @param {SignalScale} scale */
export function describeReading({ signal_dbm }, scale) {
  return `${inDbm(signal_dbm)}, ${gradeOf(signal_dbm, scale).grade}`;
}

/**
 * The links of each person's latest route, beginning at the base station. A link that persons share is listed once.
 * @param {Moment[]} moments oldest first
 */
function routedLinks(moments) {
  /** @type {Map<string, {key: string, ends: string[], isFormer: boolean}>} */
  const links = new Map();
  moments[moments.length - 1].persons.forEach(({ contact, outside }, person) => {
    const routes = outside ? [] : moments.map(({ persons }) => persons[person].contact?.route ?? []);
    const route = routes.findLast((one) => one.length) ?? [];
    for (let i = 1; i < route.length; i++) {
      const ends = route.slice(i - 1, i + 1);
      const key = linkKey(ends);
      links.set(key, { key, ends, isFormer: !contact?.route.length && (links.get(key)?.isFormer ?? true) });
    }
  });
  return [...links.values()];
}

/**
 * The distinct readings of a link, oldest first. Each says whether the link has had a signal all the time since the
 * previous reading.
 * @param {string} key
 * @param {Moment[]} moments
 */
function readingsOf(key, moments) {
  /** @type {(Reading & {isUnbroken: boolean})[]} */
  const readings = [];
  let isUnbroken = false;
  for (const { signals } of moments) {
    const reading = signals.get(key);
    if (reading && reading.time_s > (readings.at(-1)?.time_s ?? -Infinity)) readings.push({ ...reading, isUnbroken });
    isUnbroken = Boolean(reading);
  }
  return readings;
}

/**
 * A path in seconds and in dB below the chart's top. It has a gap wherever nothing was measured.
 * @param {ReturnType<typeof readingsOf>} readings
 * @param {number} now_s
 * @param {SignalScale} scale
 */
function curve(readings, now_s, { sensitivity_dbm, void_s }) {
  const points = readings.map(({ time_s, signal_dbm, isUnbroken }, i) => {
    const margin_db = Math.min(ABOVE_DB, Math.max(-BELOW_DB, signal_dbm - sensitivity_dbm));
    const point = `${Math.max(0, time_s - now_s + SHOWN_S).toFixed(1)} ${ABOVE_DB - margin_db}`;
    return isUnbroken && time_s <= readings[i - 1].time_s + void_s ? `L${point}` : `M${point}h0`;
  });
  return points.join("");
}

/** The line of the sensitivity, and an empty curve. */
function makeChart() {
  const [chart, limit, line] = ["svg", "path", "path"].map((tag) => document.createElementNS(SVG, tag));
  chart.setAttribute("viewBox", `0 0 ${SHOWN_S} ${ABOVE_DB + BELOW_DB}`);
  chart.setAttribute("preserveAspectRatio", "none");
  chart.setAttribute("aria-hidden", "true");
  limit.setAttribute("d", `M0 ${ABOVE_DB}H${SHOWN_S}`);
  chart.append(limit, line);
  return chart;
}
