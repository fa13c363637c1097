/** The lists beside the map. */

import { describeOutlook, dutyOf, LOW, percent } from "./batteries.js";
import { describeLink, standingOf } from "./crew.js";
import { describeDriving, escortOf } from "./driving.js";
import { absenceOf, closingOf, indispensableOf, listRobots } from "./gap.js";
import { fill, keep } from "./lists.js";
import { isThere } from "./map/scene.js";
import { hasPersons, theAgent } from "./naming.js";
import { countRouters, describeNearness, describeRouter, statusOf } from "./routers.js";
import { describeShortfall, instructionsOf } from "./standing_orders.js";
import { whereIs } from "./whereabouts.js";
import {
  called,
  counselOf,
  headlineOf,
  isWithheld,
  lasting,
  MODES,
  reasonOf,
  reasonOfAdvice,
  shortened,
  within,
} from "./words.js";

/** @import {Rooms} from "./rooms.js" */
/** @import {Mission, Moment, Peer, Person} from "./types.js" */

/**
 * Let a long name wrap to the next line after `_`.
 * @param {string} name
 */
function breakable(name) {
  return name.replaceAll("_", "_\u200b");
}

/**
 * @param {Person["advice"]} advice
 * @param {boolean} hasCalled whether the person's mayday is open
 * @returns {[string, string]} the advice, and whether the person is known to have it
 */
function describeAdvice(advice, hasCalled) {
  if (hasCalled && isWithheld(advice?.body.what))
    return ["none", hasPersons() ? "the phone shows the mayday" : "a mayday is open"];
  if (!advice) return ["none", "nobody reports any"];
  const { for_s, text } = advice.body;
  const counsel = counselOf(advice.body);
  const title = headlineOf(advice.body);
  const isTimed = for_s !== null && counsel !== "move";
  const rest = isTimed ? `For about ${Math.max(1, Math.round(for_s))} s.` : text.replace(`${title}.`, "").trim();
  const more = advice.body.put_down ? `Otherwise: ${text}` : rest;
  const told = advice.onDevice
    ? more || `on ${theAgent()}’s device`
    : `${more} Sent by the leader; not confirmed.`.trim();
  const why = reasonOfAdvice(advice.body);
  return [title, why ? `${told} (${why})` : told];
}

/**
 * @param {Moment} moment
 * @param {number} led_s
 * @returns {[string, string]} the leader or acting leader, and details
 */
function describeLeader({ chain, peers }, led_s) {
  if (chain?.acting)
    return [`${breakable(chain.acting)} acts`, `for ${lasting(led_s)}; no elected leader is reachable`];
  if (!chain?.leader)
    return ["none", chain?.unheard?.some((one) => one.is_cut_off) ? "on this side of the gap" : "election under way"];
  const isGone = peers.get(chain.leader)?.up === false;
  return [breakable(chain.leader), isGone ? "no contact; election under way" : `for ${lasting(led_s)}`];
}

/**
 * @param {Moment} moment
 * @returns {[string, string]} the members that the chain depends on, and what that means
 */
function describeIndispensable({ chain }) {
  if (!chain?.indispensable) return ["–", chain?.holds === false ? "there is no chain" : "not known"];
  if (!chain.indispensable.length) return ["nobody", "contact depends on no single relay"];
  return [listRobots(chain.indispensable), "if one of these fails, contact breaks"];
}

/**
 * @param {HTMLElement} list
 * @param {Moment} moment
 * @param {number} led_s for how long the present leader has led
 * @param {string[]} calling the persons whose mayday is open
 */
export function showFacts(list, moment, led_s, calling) {
  const { chain, peers, relays, persons, isCrew } = moment;
  const outlook = describeOutlook(moment);
  const robots = [...peers.values()].filter((peer) => peer.role === "robot");
  const there = robots.filter(isThere);
  const used = there.filter((robot) => relays.has(robot.name)).length;
  const beyond = robots.filter(({ absence }) => absence === "cut_off").length;
  const away = there.filter(
    ({ name, battery }) => !relays.has(name) && ["going_home", "charging", "empty"].includes(battery?.duty ?? ""),
  ).length;
  // The last deployment does not say what an acting leader has assigned.
  const assigned = chain?.acting
    ? ""
    : `${used} assigned to the ${isCrew ? "tree" : "chain"}, ${there.length - used - away} spare`;
  const roles = [
    persons.some(({ contact }) => contact?.route.length) ? `${used} on the ${isCrew ? "routes" : "route"}` : assigned,
    away ? `${away} off duty` : "",
    beyond ? `${beyond} beyond the gap` : "",
  ];
  /** @type {[string, string, string][]} */
  const facts = [
    [`${theAgent("The")}’s position`, whereIs(persons[0]), ""],
    [`Advice to ${theAgent()}`, ...describeAdvice(persons[0].advice, calling.length > 0)],
  ];
  if (robots.length) {
    facts.push(["Leader", ...describeLeader(moment, led_s)]);
    facts.push(["Robots", `${there.length} of ${robots.length} available`, roles.filter((words) => words).join(", ")]);
  }
  if (chain?.routers) facts.push(["Routers", ...countRouters(chain.routers)]);
  if (isCrew) facts.splice(0, 2); // the list of persons shows these two facts
  if (outlook) facts.push(["Batteries", ...outlook]);
  facts.push(["Cannot do without", ...describeIndispensable(moment)]);
  if (list.children.length !== facts.length) list.replaceChildren(...facts.map(() => document.createElement("div")));
  facts.forEach(([name, value, more], i) => {
    const entry = /** @type {HTMLElement} */ (list.children[i]);
    if (!entry.children.length) {
      const [title, words] = [document.createElement("dt"), document.createElement("dd")];
      title.textContent = name;
      entry.dataset.fact = name;
      words.append(document.createElement("span"), document.createElement("small"));
      entry.append(title, words);
    }
    fill(/** @type {HTMLElement} */ (entry.children[1]), [
      ["span", value],
      ["small", more],
    ]);
  });
}

/**
 * @param {HTMLElement} list
 * @param {Moment} moment
 * @param {Rooms} rooms
 * @param {Mission["hold_ups"]} holdUps
 * @param {string | null} selected
 * @param {(peer: Peer, button: HTMLElement) => void} choose
 */
export function showPeers(list, moment, rooms, holdUps, selected, choose) {
  const { peers, relays, chain, alarms } = moment;
  const rank = (/** @type {Peer} */ { name, role }) =>
    role === "tracked_agent" ? 0 : role === "base_station" ? 1 : relays.has(name) ? 2 : 3;
  // A crew has a list of its own.
  const team = [...peers.values()].filter((peer) => peer.role !== "tracked_agent" || !moment.isCrew);
  team.sort((one, other) => rank(one) - rank(other));
  const gone = instructionsOf(moment).filter((order) => order.what === "leave" || order.what === "free");
  const out = new Set(gone.map((order) => order.robot));
  keep(
    list,
    team,
    (peer) => peer.name,
    (entry, peer) => {
      if (!entry.children.length) entry.append(document.createElement("button"));
      const button = /** @type {HTMLButtonElement} */ (entry.children[0]);
      button.ariaPressed = String(peer.name === selected);
      button.onclick = () => choose(peer, button);
      if (peer.role === "tracked_agent") return showPerson(button, moment, moment.persons[0]);
      if (peer.role === "router") return showRouter(button, moment, peer, rooms);
      const [{ name, up }, fixed] = [peer, peer.role === "base_station"];
      const mode = fixed
        ? "base station"
        : dutyOf(peer) ||
          describeShortfall(peer, moment) ||
          escortOf(peer) ||
          (peer.mode ? MODES[peer.mode] : "starting");
      const state = out.has(name) ? "taken out" : isThere(peer) ? closingOf(chain, name) || mode : absenceOf(peer);
      const isOffFloor = alarms.some(({ cause, who }) => cause === "robot_off_floor" && who === name);
      const why = isOffFloor ? "stands where the map is closed" : describeDriving(peer, rooms, holdUps);
      const storey = rooms.building.hasStoreys && peer.place ? rooms.building.nameLayer(peer.place) : "";
      const office = chain?.leader === name ? "leader" : chain?.acting === name ? "acting leader" : "";
      const last = peer.absence === "silent" && peer.place ? `last heard at ${rooms.describe(peer.place)}` : "";
      const needed = indispensableOf(chain).includes(name) ? "indispensable" : "";
      const notes = isThere(peer) ? [storey, needed, why] : [last || storey, closingOf(chain, name)];
      fill(button, [
        ["b", shortened(name, 18)],
        ["span", up && office ? `${office}, ${state}` : state],
        ["output", peer.battery ? percent(peer.battery) : ""],
        ["small", notes.filter((words) => words).join(" · ")],
        ["i", isThere(peer) ? reasonOf(peer.driving) : ""],
      ]);
      showCharge(/** @type {HTMLElement} */ (button.children[2]), peer.battery);
      const kind = fixed ? "base" : relays.has(name) ? "relay" : "spare";
      button.className = isThere(peer) ? kind : peer.absence === "silent" ? "away silent" : "away";
    },
  );
}

/** @param {HTMLElement} button @param {Moment} moment @param {Person} person */
function showPerson(button, moment, person) {
  const { standing, words } = standingOf(person);
  fill(button, [
    ["b", shortened(called(person.name), 18)],
    ["span", words],
    ["small", describeLink(person, moment)],
  ]);
  button.className = standing === "broken" ? "person broken" : "person";
}

/** @param {HTMLElement} button @param {Moment} moment @param {Peer} router @param {Rooms} rooms */
function showRouter(button, moment, { name, absence }, rooms) {
  const [status, position] = [statusOf(moment, name), moment.routers.get(name)];
  const error_m = moment.routerErrors_m.get(name);
  const error = error_m ? `, probably within ${within(error_m)}` : "";
  const where = position ? rooms.describe(position) + error : status?.state === "put_down" ? "position unknown" : "";
  const needed = indispensableOf(moment.chain).includes(name) ? "indispensable" : "";
  fill(button, [
    ["b", shortened(name, 18)],
    ["span", describeRouter(status)],
    ["small", [describeNearness(moment, name), where, needed].filter(Boolean).join(" · ")],
  ]);
  button.className = absence ? "router silent" : "router";
}

/** @param {HTMLElement} gauge @param {Peer["battery"]} battery */
function showCharge(gauge, battery) {
  gauge.hidden = !battery;
  if (!battery) return;
  gauge.role = "img"; // otherwise screen readers would announce each change
  gauge.ariaLabel = `battery ${percent(battery)}`;
  gauge.style.setProperty("--charge", `${100 * battery.charge}%`);
  gauge.classList.toggle("low", battery.charge < LOW);
  gauge.title = battery.endurance_s === null ? "" : `Can drive for about ${lasting(battery.endurance_s)}`;
}
