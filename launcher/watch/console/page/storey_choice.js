/** Chooses the storey that the map shows. The map follows a person or a robot, until the operator chooses a storey. */

import { placeOf } from "./map/scene.js";
import { storeysOf } from "./whereabouts.js";

/** @import {Building} from "./building.js" */
/** @import {Moment} from "./types.js" */

/**
 * The likeliest storey may change back and forth. So the map waits this long before it leaves a storey that is still
 * possible.
 */
const STEADY_S = 2;

export class StoreyChoice {
  /** Whether the map follows somebody from storey to storey. */
  follows = true;
  /** Mission time at which the followed person or robot was last on the shown storey. */
  #there_s = -Infinity;

  /**
   * The storey to show next.
   * @param {Building} building
   * @param {Moment} moment
   * @param {string} name of the person or robot to follow
   * @param {number} shown
   */
  next(building, moment, name, shown) {
    const place = placeOf(moment, name);
    if (!this.follows || !place) return shown;
    if (building.storeyOf(place) === shown) {
      this.#there_s = moment.time_s;
      return shown;
    }
    const possible = storeysOf(moment.persons.find((person) => person.name === name));
    const away_s = moment.time_s - this.#there_s;
    const isNear = building.touches(place, shown) || possible.includes(building.storeys[shown].name);
    const stays = isNear && away_s >= 0 && away_s < STEADY_S;
    return stays ? shown : building.storeyOf(place);
  }

  /** Follow again, and at once. */
  resume() {
    [this.follows, this.#there_s] = [true, -Infinity];
  }
}
