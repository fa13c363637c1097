/** What the page says of routers. Their states come from the message `chain`, so they are the team's belief. */

import { called } from "./words.js";

/** @import {Moment, RouterStatus} from "./types.js" */

/** A radio that has not heard the person for longer than this is described only as the last radio that heard them. */
const HEARS_S = 2;

/** @param {Moment} moment @param {string} name @returns {RouterStatus | undefined} */
export function statusOf({ chain }, name) {
  return chain?.routers?.find((router) => router.name === name);
}

/** @param {RouterStatus | undefined} router */
export function describeRouter(router) {
  if (!router) return "no report";
  const where = router.state === "carried" ? `carried by ${called(router.carrier ?? "")}` : router.state;
  return `${where.replace(/^put_down$/, "put down")}${router.is_heard ? "" : ", no contact"}`;
}

/** How many routers relay, and why the others do not. @param {RouterStatus[]} routers @returns {[string, string]} */
export function countRouters(routers) {
  const carried = routers.filter(({ state }) => state === "carried").length;
  const silent = routers.filter(({ state, is_heard }) => state !== "carried" && !is_heard).length;
  const others = [carried ? `${carried} carried` : "", silent ? `${silent} without contact` : ""];
  return [`${routers.length - carried - silent} of ${routers.length} in use`, others.filter(Boolean).join(", ")];
}

/**
 * The persons whom a radio hears best, in a team without a ranging kit; empty if there are none.
 * @param {Moment} moment
 * @param {string} radio
 */
export function describeNearness({ persons }, radio) {
  const near = persons.filter(({ estimate, outside }) => !outside && estimate?.nearest?.name === radio);
  const words = near.map(({ name, estimate, untold_s, contact }) => {
    const isOld = contact?.holds === false || (estimate?.nearest?.age_s ?? 0) + untold_s > HEARS_S;
    return `${isOld ? "was nearest" : "nearest"} to ${called(name)}`;
  });
  return words.join(", ");
}
