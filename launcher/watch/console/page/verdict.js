/** Says in one sentence whether the person is safe, and gives the evidence. */

import { describeGap } from "./gap.js";
import { linkHolds } from "./links.js";
import { isRobot, noun, theAgent } from "./naming.js";
import { clock, lasting, listed, sentence } from "./words.js";

/** @import {Chain, Evidence, Moment, Peer, PersonContact, Standing} from "./types.js" */

/** @typedef {{standing: Standing, title: string, detail: string, remedy?: string}} Verdict */

/** @type {Record<Evidence, string>} what a broken link lacks, as far as is known */
const MISSING = { map: "No line of sight", heard: "No radio contact", driver: "No radio contact", ranged: "No ranges" };

/**
 * Puts the server's judgement of contact into words. A replay tells of a break in the words of the review.
 * @param {Moment | null} moment
 * @returns {Verdict}
 */
export function judge(moment) {
  const verdict = judgeHeard(moment);
  if (!moment?.reviewed) return verdict;
  return { ...verdict, detail: `${moment.reviewed}${moment.chain ? aboutGap(moment.chain) : ""}` };
}

/**
 * The verdict by what a listener has heard. The alarms only say how grave a break is.
 * @param {Moment | null} moment
 * @returns {Verdict}
 */
function judgeHeard(moment) {
  if (!moment?.contact)
    return { standing: "unsure", title: "Not known yet", detail: "Waiting for the team’s first report." };
  const [{ chain }, { holds, by_map }] = [moment, moment.contact];
  const since = lasting(Math.max(0, moment.time_s - moment.contact.since_s));
  if (!chain) {
    const detail = `The team has not reported on the chain for ${lasting(moment.untold_s ?? 0)}.`;
    const hasRobots = [...moment.peers.values()].some(({ role }) => role === "robot");
    const remedy = `Check that the base station ${hasRobots ? "and most robots are" : "is"} on and within network range.`;
    return holds === false
      ? {
          standing: "broken",
          title: "Contact is broken",
          detail: `${whereBroken(moment, [], theAgent())}, for ${since}. The team does not report on the chain.`,
          remedy,
        }
      : { standing: holds ? "held" : "unsure", title: holds ? "In contact" : "Contact is uncertain", detail, remedy };
  }
  if (moment.isCrew) return judgeCrew(moment, chain, since);
  const unheard = alarmOfPosition(moment, holds === true);
  const unlocated = unheard && {
    detail: `${sentence(unheard.text)}${aboutGap(chain)}`,
    remedy: sentence(unheard.remedy),
  };
  if (holds === null) {
    const detail = describeDoubt(moment) || `For ${since}, the team has not known whether the chain is connected.`;
    return { standing: "unsure", title: "Contact is uncertain", detail, ...unlocated };
  }
  if (unlocated) {
    return holds
      ? { standing: "shaky", title: `${theAgent("The")} is in contact, but not located`, ...unlocated }
      : { standing: "broken", title: `No contact with ${theAgent()}, and no position`, ...unlocated };
  }
  const basis = by_map ? ", by the map" : "";
  if (holds) {
    const detail = `Linked to the base station ${over(moment, chain)}, without a break for ${since}.`;
    return { standing: "held", title: `${theAgent("The")} is in contact${basis}`, detail };
  }
  const held = chain.instructions.some(({ what, robot }) => what === "hold" && robot === null);
  const detail = `${whereBroken(moment, chain.links, theAgent())}, for ${since}.${aboutGap(chain)}${held ? " An operator has ordered the robots to hold." : ""}`;
  const alarm = moment.alarms.find(({ cause }) => cause === "chain_broken");
  return alarm
    ? { standing: "broken", title: `Contact is broken${basis}`, detail, remedy: sentence(alarm.remedy) }
    : { standing: "shaky", title: `Contact is interrupted${basis}`, detail };
}

/**
 * The alarm that says that a person is not located. A broken contact takes precedence over a lost track.
 * @param {Moment} moment
 * @param {boolean} isInContact
 */
function alarmOfPosition({ alarms }, isInContact) {
  const lost = isInContact ? alarms.find(({ cause }) => cause === "track_lost") : undefined;
  return lost ?? alarms.find(({ cause }) => cause === "agent_unheard");
}

/**
 * The verdict for a crew: the worst state of any of its persons.
 * @param {Moment} moment
 * @param {Chain} chain
 * @param {string} since how long the crew's state of contact has lasted
 * @returns {Verdict}
 */
function judgeCrew(moment, chain, since) {
  const inside = chain.persons.filter(({ state }) => state !== "outside");
  if (!inside.length)
    return { standing: "unsure", title: "Nobody is inside", detail: `The team follows no ${noun()}.` };
  const names = (/** @type {PersonContact[]} */ some) => listed(some.map(({ agent }) => agent));
  const are = (/** @type {PersonContact[]} */ some) =>
    some.length > 3 ? `${some.length} of ${inside.length} ${noun()}s are` : `${names(some)} ${some[1] ? "are" : "is"}`;
  const goes = inside.some(({ agent }) => isRobot(agent)) ? "moves" : "walks";
  const inState = (/** @type {PersonContact["state"]} */ wanted) => inside.filter(({ state }) => state === wanted);
  const [givenUp, atRisk, sought] = [inState("given_up"), inState("at_risk"), inState("sought")];
  const wants = [
    givenUp.length ? `The robots are too few, and the team has given up ${names(givenUp)}.` : "",
    atRisk.length ? `The robots will be too few for ${names(atRisk)} if everybody ${goes} on.` : "",
    sought.length ? `The team searches for ${names(sought)}.` : "",
  ].filter((text) => text);
  const remedyOf = (/** @type {string[]} */ causes) => {
    const alarm = moment.alarms.find(({ cause }) => causes.includes(cause));
    return alarm && sentence(alarm.remedy);
  };
  const basis = (/** @type {PersonContact[]} */ some) =>
    some.some(({ rests_on }) => rests_on === "map") ? ", by the map" : "";
  const lost = inside.filter(({ holds }) => holds === false);
  if (lost.length) {
    const remedy = remedyOf(["chain_broken", "agent_unheard", "too_few_robots"]);
    const where = `${whereBroken(moment, lost[0].links, lost[0].agent)}, for ${lasting(lost[0].since_s)}.${aboutGap(chain)}`;
    const held = chain.instructions.some(({ what, robot }) => what === "hold" && robot === null);
    const explained = lost.every(({ state }) => state === "given_up" || state === "sought");
    const detail = [explained ? "" : where, ...wants, held ? "An operator has ordered the robots to hold." : ""];
    const title = `${are(lost)} out of contact${basis(lost)}`;
    return { standing: remedy || explained ? "broken" : "shaky", title, detail: detail.join(" ").trim(), remedy };
  }
  const unknown = inside.filter(({ holds }) => holds === null);
  if (unknown.length) {
    const why = describeDoubt(moment) || `The team does not know whether ${are(unknown)} connected.`;
    const detail = [why, ...wants].join(" ");
    return { standing: "unsure", title: "Contact is uncertain", detail };
  }
  const all = inside.length > 2 ? `All ${inside.length} ${noun()}s are` : are(inside);
  const title = `${all} in contact${basis(inside)}`;
  const unheard = alarmOfPosition(moment, true);
  if (unheard) {
    const detail = [sentence(unheard.text), ...wants].join(" ");
    return { standing: "shaky", title, detail, remedy: sentence(unheard.remedy) };
  }
  return givenUp.length || atRisk.length
    ? { standing: "shaky", title, detail: wants.join(" "), remedy: remedyOf(["too_few_robots"]) }
    : { standing: "held", title, detail: `Linked to the base station, without a break for ${since}.` };
}

/**
 * The verdict while the operator looks at an earlier moment. The band is then never green. It is red if contact is
 * broken at present.
 * @param {Moment} past
 * @param {Verdict} now
 * @returns {Verdict}
 */
export function judgePast(past, now) {
  const detail = `Then: ${judge(past).title}. Now: ${now.title}.`;
  return {
    standing: now.standing === "broken" ? "broken" : "unsure",
    title: `Looking back at ${clock(past.time_s)}`,
    detail,
  };
}

/**
 * The verdict if the server cannot be reached, or has nothing more to send.
 * @param {Moment | null} moment the last known moment
 * @param {string} title
 * @param {string} why
 * @returns {Verdict}
 */
export function judgeUnheard(moment, title, why) {
  const last = moment?.contact ? ` At ${clock(moment.time_s)}: ${judge(moment).title.toLowerCase()}.` : "";
  return { standing: "unsure", title, detail: `${why}${last}` };
}

/** A further sentence on the gap, if the team says anything of it. Names keep their spelling. @param {Chain} chain */
function aboutGap({ gap, holds }) {
  const words = holds ? "" : describeGap(gap);
  return words && ` ${words.replace(/^the /, "The ")}.`;
}

/**
 * Why the server does not believe that a person is in contact; empty if there is no such reason.
 * @param {Moment} moment
 */
function describeDoubt({ contact }) {
  return contact?.doubt ? `The team reports a chain, but ${contact.doubt}.` : "";
}

/** @param {number} many @param {string} what */
function counted(many, what) {
  if (many < 1) return "";
  return many === 1 ? `one ${what}` : `${many} ${what}s`;
}

/**
 * Over whom the person is linked.
 * @param {Moment} moment
 * @param {Chain} chain
 */
function over({ routers, peers }, { route }) {
  if (!route.length) return "via other links than planned";
  const standing = route.filter((name) => routers.has(name) || peers.get(name)?.role === "router").length;
  const relays = [counted(route.length - 2 - standing, "robot"), counted(standing, "router")].filter((text) => text);
  return relays.length ? `via ${relays.join(" and ")}` : "directly";
}

/** @param {Peer | undefined} peer */
function isPerson(peer) {
  return peer?.role === "tracked_agent";
}

/**
 * @param {Moment} moment
 * @param {Chain["links"]} links to one person
 * @param {string} person what to call them
 */
function whereBroken({ peers, isByRadio }, links, person) {
  const base = [...peers.values()].find((peer) => peer.role === "base_station");
  if (base && !base.up) return "The base station is unreachable";
  const gap = links.find((link) => linkHolds(link) === false);
  if (!gap) return `No link reaches ${person}`;
  const ends = gap.ends.map((end) => (isPerson(peers.get(end)) ? person : end));
  const missing = isByRadio && gap.rests_on === "map" ? "Out of radio reach" : MISSING[gap.rests_on];
  return `${missing} between ${ends[0]} and ${ends[1]}`;
}
