/**
 * Makes one state of all that was last heard, so that no two panels contradict each other.
 *
 * The team's report of the chain, its alarms, the peers' own messages, the advice on a person's device and the probes
 * of the base station come at different rates, and each stays valid for another time. Two rules join them:
 *
 * 1. A person is in contact only while no source says otherwise.
 * 2. An alarm stands only while the state shows its cause.
 */

import { linkHolds } from "./links.js";
import { ADVICE } from "./words.js";

/** @import {Alarm, CapacityFrame, Chain, ChainLink, Moment, Peer, Person, PersonContact} from "./types.js" */

/** Alarms that say that a person is out of contact. */
const OF_CONTACT = ["chain_broken", "out_of_reach"];

/**
 * @param {Moment} heard the last word of each source
 * @param {CapacityFrame | null} probed what the base station's probes have found; null: nothing
 * @param {Moment | null} before the last result, if time has gone on since
 * @returns {Moment}
 */
export function reconcile(heard, probed, before) {
  const peers = new Map([...heard.peers].map(([name, peer]) => [name, asTheTeamHears(peer, heard)]));
  if (!heard.chain) return { ...heard, peers, alarms: [], over: [] }; // they are as old as the last report
  const passed_s = heard.time_s - (before?.time_s ?? 0);
  const persons = heard.persons.map((person, i) => {
    const told = heard.isCrew ? person.contact : heard.chain;
    if (!told || person.outside) return person;
    const links = told.links.map((link) => checked(link, peers));
    const capacity = heard.isCrew ? probed?.crew[person.name] : probed?.capacity;
    const doubt = told.holds ? doubtOf(person, told.links, peers, capacity?.route.length === 0) : "";
    const isCutOff = [...peers.values()].some((peer) => peer.role === "base_station" && isGone(peer));
    const holds = isCutOff ? false : doubt ? null : told.holds;
    const was = before?.persons[i].contact;
    const seen_s = was?.holds === holds ? was.since_s + passed_s : 0;
    const since_s = holds === told.holds ? told.since_s : seen_s;
    const rests_on = isCutOff ? "measurements" : told.rests_on;
    const state = person.contact?.state ?? "kept";
    return { ...person, doubt, contact: { agent: person.name, state, holds, rests_on, since_s, links } };
  });
  const contacts = persons.flatMap(({ contact }) => contact ?? []);
  const chain = summedUp(heard.chain, heard.isCrew, contacts, peers);
  const contactOf = (/** @type {Alarm} */ { who }) => contacts.find(({ agent }) => agent === who) ?? chain;
  const isOver = (/** @type {Alarm} */ alarm) =>
    OF_CONTACT.includes(alarm.cause)
      ? contactOf(alarm).holds === true
      : alarm.abated || (alarm.cause === "nobody_leads" && chain.leader !== null);
  const stands = (/** @type {Alarm} */ alarm) =>
    !alarm.abated && !isOver(alarm) && (alarm.cause !== "chain_broken" || contactOf(alarm).holds === false);
  const ended = heard.over.map((alarm) => ({ ...alarm, abated: true }));
  const over = [...heard.alarms, ...ended].filter(isOver);
  return { ...heard, peers, persons, chain, alarms: heard.alarms.filter(stands), over };
}

/** Whether a peer has spoken, and is silent now. @param {Peer | undefined} peer */
export function isGone(peer) {
  return Boolean(peer?.mode && !peer.up && peer.role !== "tracked_agent");
}

/**
 * The console may still hear a robot that the team has lost. One that a gap has cut off is shown as it is heard.
 * @param {Peer} peer
 * @param {Moment} heard
 * @returns {Peer}
 */
function asTheTeamHears(peer, { alarms, chain }) {
  const isLost = alarms.some(({ cause, who, abated }) => cause === "robot_silent" && who === peer.name && !abated);
  if (peer.up && !isLost) return peer;
  const unheard = chain?.unheard?.find(({ robot }) => robot === peer.name);
  if (!unheard?.position) return { ...peer, up: false };
  // A console that was opened later has never heard the robot, and knows only its start.
  const place = peer.mode ? peer.place : unheard.position;
  return { ...peer, up: false, place, absence: unheard.is_cut_off ? "cut_off" : "silent" };
}

/**
 * A link to a silent peer is not known to hold.
 * @param {ChainLink} link
 * @param {Moment["peers"]} peers
 * @returns {ChainLink}
 */
function checked(link, peers) {
  const isStale = linkHolds(link) && link.ends.some((end) => isGone(peers.get(end)));
  return isStale ? { ...link, holds: null, sees: null } : link;
}

/**
 * What speaks against the team's report that a person is in contact; empty if nothing does.
 * @param {Person} person
 * @param {ChainLink[]} links to the person, as reported
 * @param {Moment["peers"]} peers
 * @param {boolean} isMute whether the person's device leaves the probes unanswered
 */
function doubtOf({ name, advice, contact }, links, peers, isMute) {
  const device = contact ? `the device of ${name}` : "the person’s device";
  const isWhole = links.every(linkHolds) && links.at(-1)?.ends.includes(name);
  const gone = isWhole && links.flatMap(({ ends }) => ends).find((end) => isGone(peers.get(end)));
  if (gone) return `${gone} is silent`;
  if (advice) {
    const { epoch, what, text } = advice.body;
    // A device's own advice has the epoch 0, and names a lack of contact as its reason, or a lack of a leader.
    if (epoch === 0 && /contact/i.test(text)) return `${device} reports no contact`;
    if (what === "back" && contact?.state !== "given_up") return `the advice is still “${ADVICE.back}”`;
  }
  return isMute ? `${device} does not answer` : "";
}

/**
 * The team's report with these contacts. A crew is in contact if all persons inside are.
 * @param {Chain} told
 * @param {boolean} isCrew
 * @param {PersonContact[]} contacts
 * @param {Moment["peers"]} peers
 * @returns {Chain}
 */
function summedUp(told, isCrew, contacts, peers) {
  const inside = contacts.filter(({ state }) => state !== "outside");
  const worst = inside.find(({ holds }) => holds === false) ?? inside.find(({ holds }) => holds === null);
  const links = told.links.map((link) => checked(link, peers));
  const { holds, since_s, rests_on } = worst && (!isCrew || worst.holds !== told.holds) ? worst : told;
  const indispensable = contacts.some((contact) => contact.holds) ? told.indispensable : null;
  return { ...told, holds, since_s, rests_on, links, indispensable, persons: isCrew ? contacts : [] };
}
