/** Says which parts of the map show the team's belief, and which show the truth of a simulation. */

import { listRobots } from "./gap.js";
import { theAgent } from "./naming.js";

/** @import {Mission, Moment, Source} from "./types.js" */

/**
 * @param {Source} source
 * @param {Mission | null} mission
 * @param {Moment | null} moment
 * @param {boolean} showsTruth whether the operator has asked for the persons' true positions
 */
export function describeBasis(source, mission, moment, showsTruth) {
  const hasTruth = moment?.persons.some(({ truth }) => truth);
  // A recording keeps the true position of a simulated robot, and not the one that the robot has reported.
  const placed = source === "recording" ? (mission?.built_in ?? []) : [];
  const isAll = placed.length === mission?.roster.filter(({ role }) => role === "robot").length;
  const truths = [
    placed.length ? `positions of ${isAll ? "robots" : listRobots(placed)}` : "",
    hasTruth && showsTruth ? `small ring of ${theAgent()}` : "",
  ].filter((words) => words);
  const truth = truths.length ? ` Simulation’s truth: ${truths.join(", ")}.` : "";
  const isUnranged = moment?.persons.some(({ track, estimate, outside }) => track && !estimate?.center && !outside);
  const caution = isUnranged ? " Nothing is guaranteed." : "";
  return `Team’s belief.${caution}${truth}${hasTruth && !showsTruth ? ` W adds ${theAgent()}’s true position.` : ""}`;
}
