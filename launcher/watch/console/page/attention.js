/** The list "Needs attention": maydays, alarms, and alarms that have lately ended. */

import { fill, keep } from "./lists.js";
import { theAgent } from "./naming.js";
import { breakOf, isGone } from "./one_state.js";
import { called, lasting, sentence } from "./words.js";

/** @import {Alarm, Moment} from "./types.js" */
/** @import {Verdict} from "./verdict.js" */

/** @typedef {{key: string, kind: "" | "over" | "none" | "quiet", words: [keyof HTMLElementTagNameMap, string][]}} Entry */

/** @type {Record<string, (who: string) => string>} texts for ended alarms, whose own text is out of date */
const ENDED = {
  chain_broken: (who) => `Contact with ${who} is back`,
  out_of_reach: (who) => `The chain reaches ${who} again`,
  agent_unheard: (who) => `The team has located ${who}`,
  track_lost: (who) => `The team tracks ${who} again`,
  track_late: (who) => `The team tracks ${who}`,
  agent_in_way: (who) => `${theAgent("The")} no longer blocks ${who}`,
  robot_silent: (who) => `${who} is heard again`,
  router_silent: (who) => `${who === theAgent() ? "The router" : who} is heard again`,
  robot_lost: (who) => `${who} is localised again`,
  sensor_failed: (who) => `No sensor of ${called(who, "the")} reports a fault any more`,
  team_split: () => "The team is no longer split",
  nobody_leads: () => "The team has a leader again",
};

/**
 * @param {HTMLElement} list
 * @param {Moment} moment
 * @param {Verdict} verdict on that moment
 * @param {[string, string][]} calls the caller and the position of each open mayday
 */
export function showAttention(list, moment, verdict, calls) {
  /** @type {Entry[]} */
  const entries = [
    ...calls.map(([caller, where]) =>
      entry(`mayday ${caller}`, "", ["strong", `Mayday from ${caller}.`], ["small", where]),
    ),
    ...moment.alarms
      .filter(standsAlone)
      .map((alarm) =>
        entry(
          subject(alarm),
          alarm.cause === "at_limit" ? "quiet" : "",
          ["strong", sentence(alarm.text)],
          ["span", sentence(alarm.remedy)],
          ["small", moment.reviewed && breakOf(alarm, moment.alarms) ? "" : `For ${lasting(alarm.since_s)}`],
        ),
      ),
  ];
  if (!entries.length) entries.push(withoutAlarm(moment, verdict));
  const told = new Set(moment.alarms.map(subject));
  for (const alarm of moment.over.filter(standsAlone)) {
    if (told.has(subject(alarm)) || !isMended(alarm, moment)) continue;
    told.add(subject(alarm));
    const about = alarm.who ? ` about ${alarm.who}` : "";
    const words =
      ENDED[alarm.cause]?.(alarm.who ?? theAgent()) ??
      `The alarm “${alarm.cause.replaceAll("_", " ")}”${about} is over`;
    entries.push(entry(subject(alarm), "over", ["span", `${words}.`]));
  }
  keep(
    list,
    entries,
    ({ key, kind }) => `${kind} ${key}`,
    (item, { kind, words }) => {
      item.className = kind;
      fill(item, words);
    },
  );
}

/**
 * The team raises an alarm only after a moment. Until then the list says what the other panels show.
 * @param {Moment} moment
 * @param {Verdict} verdict
 */
function withoutAlarm({ peers }, { standing, title }) {
  const robots = [...peers.values()].filter(({ role }) => role === "robot");
  const away = robots.find(({ up, lost }) => !up || lost);
  if (standing !== "held") return entry("", "quiet", ["span", `${title}.`]);
  if (away) return entry("", "quiet", ["span", `${away.name} is not available.`]);
  return entry("", "none", ["span", "The team has no alarm."]);
}

/**
 * Whether the end of an alarm is good news. It is not if a worse alarm has replaced the alarm, or if the cause is back.
 * @param {Alarm} alarm
 * @param {Moment} moment
 */
function isMended({ cause, who }, { peers, chain }) {
  const robot = peers.get(who ?? "");
  if (cause === "at_limit") return false; // the alarm also ends if the person has walked on
  if (cause === "track_from_start") return false; // this alarm also ends after some time
  if (cause === "goal_unreachable") return false; // a hold or a new order ends this alarm too
  if (cause === "team_split") return Boolean(chain?.holds);
  return cause === "nobody_leads" ? Boolean(chain?.leader) : !isGone(robot) && !robot?.lost;
}

/** @param {string} key @param {Entry["kind"]} kind @param {Entry["words"]} words @returns {Entry} */
function entry(key, kind, ...words) {
  return { key, kind, words };
}

/**
 * Whether an alarm is independent. An alarm that follows from a robot's silence is mentioned in that robot's alarm.
 * @param {Alarm} alarm
 */
function standsAlone({ follows_from }) {
  return !follows_from;
}

/** The key that identifies an alarm while it lasts. @param {Alarm} alarm */
function subject({ cause, who }) {
  return `${cause} ${who ?? ""}`;
}
