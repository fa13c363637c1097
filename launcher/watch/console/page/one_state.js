/**
 * Combines the latest messages into one state, so that no two panels contradict each other.
 *
 * The team's report of the chain, its alarms and the peers' own messages come at different rates, and each stays valid
 * for a different time. Two rules combine them:
 *
 * 1. Contact is what the server says (launcher/watch/console/contact_log.py). So is the length of a break.
 * 2. An alarm stands only while the state shows its cause.
 */

import { linkHolds } from "./links.js";

/** @import {Alarm, Chain, ChainLink, Contact, ContactFrame, Moment, Peer, PersonContact} from "./types.js" */

/** Alarms that say that a person is out of contact. */
const OF_CONTACT = ["chain_broken", "out_of_reach"];

/**
 * @param {Moment} heard the latest message of each source
 * @param {ContactFrame | null} believed the server's judgement at that time
 * @returns {Moment}
 */
export function reconcile(heard, believed) {
  const peers = new Map([...heard.peers].map(([name, peer]) => [name, asTheTeamHears(peer, heard)]));
  if (!believed) return { ...heard, peers, chain: null, alarms: [], over: [] };
  const told = heard.chain;
  /** @param {Contact} contact @param {ChainLink[]} links @returns {Omit<PersonContact, "agent" | "state" | "route">} */
  const asReport = ({ holds, since_s, by_map }, links) => ({
    holds,
    since_s: Math.max(0, heard.time_s - since_s),
    rests_on: by_map ? "map" : "measurements",
    links: links.map((link) => checked(link, peers)),
  });
  const persons = heard.persons.map((person) => {
    const [agent, state] = [person.name, heard.isCrew ? believed.states[person.name] : "kept"];
    const own = heard.isCrew ? told?.persons.find((one) => one.agent === agent) : told;
    const route = own && believed.persons[agent].holds ? routeOf(own, agent) : [];
    const contact = { agent, state, route, ...asReport(believed.persons[agent], own?.links ?? []) };
    return { ...person, contact, outside: state === "outside" };
  });
  const routed = persons.flatMap(({ contact }) => contact.route);
  const relays = routed.length ? new Set(routed.filter((name) => peers.get(name)?.role === "robot")) : heard.relays;
  const judged = { ...heard, peers, persons, relays, contact: believed.team, reviewed: believed.reviewed };
  if (!told) return { ...judged, alarms: [], over: [] }; // the alarms are as old as the last report
  const contacts = persons.map(({ contact }) => contact);
  /** @type {Chain} */
  const chain = {
    ...told,
    ...asReport(believed.team, told.links),
    route: heard.isCrew ? [] : (contacts[0]?.route ?? []),
    indispensable: contacts.some(({ holds }) => holds) ? told.indispensable : null,
    persons: heard.isCrew ? contacts : [],
  };
  const contactOf = (/** @type {Alarm} */ { who }) => contacts.find(({ agent }) => agent === who) ?? chain;
  const isOver = (/** @type {Alarm} */ alarm) =>
    OF_CONTACT.includes(alarm.cause)
      ? contactOf(alarm).holds === true
      : alarm.abated || (alarm.cause === "nobody_leads" && chain.leader !== null);
  const stands = (/** @type {Alarm} */ alarm) =>
    !alarm.abated && !isOver(alarm) && (alarm.cause !== "chain_broken" || contactOf(alarm).holds === false);
  const ended = heard.over.map((alarm) => ({ ...alarm, abated: true }));
  const over = [...heard.alarms, ...ended].filter(isOver);
  const standing = heard.alarms.filter(stands);
  const alarms = standing.map((alarm) => {
    const broken = breakOf(alarm, standing);
    return broken ? { ...alarm, since_s: contactOf(broken).since_s } : alarm;
  });
  return { ...judged, chain, alarms, over };
}

/**
 * The alarm of the break that an alarm tells of: the alarm itself, or one that follows from its silent relay.
 * @param {Alarm} alarm
 * @param {Alarm[]} alarms
 */
export function breakOf(alarm, alarms) {
  const broken = alarms.filter(({ cause }) => cause === "chain_broken");
  const isSilence = alarm.cause === "robot_silent" || alarm.cause === "router_silent";
  return broken.find((one) => one === alarm || (isSilence && alarm.who && one.follows_from === alarm.who));
}

/**
 * The route to a person who is in contact. A recording may have no route. The planned links are then used if they all
 * hold.
 * @param {Chain | PersonContact} report
 * @param {string} person
 */
function routeOf({ route, links }, person) {
  if (route?.length) return route;
  const isWhole = links.every(linkHolds) && links.at(-1)?.ends.includes(person);
  return isWhole ? [...new Set(links.flatMap(({ ends }) => ends))] : [];
}

/** Whether a peer was heard before, and is silent now. @param {Peer | undefined} peer */
export function isGone(peer) {
  return Boolean(peer?.mode && !peer.up && peer.role !== "tracked_agent");
}

/**
 * The console may still hear a robot that the team has lost. A robot that a gap has cut off is shown as the console
 * hears it.
 * @param {Peer} peer
 * @param {Moment} heard
 * @returns {Peer}
 */
function asTheTeamHears(peer, { alarms, chain }) {
  const router = chain?.routers?.find(({ name }) => name === peer.name);
  if (router) return { ...peer, up: router.is_heard, absence: router.is_heard ? undefined : "silent" };
  const isLost = alarms.some(({ cause, who, abated }) => cause === "robot_silent" && who === peer.name && !abated);
  if (peer.up && !isLost) return peer;
  const unheard = chain?.unheard?.find(({ robot }) => robot === peer.name);
  if (!unheard?.position) return { ...peer, up: false };
  // A console that was opened later has never heard the robot, and knows only the robot's start position.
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
