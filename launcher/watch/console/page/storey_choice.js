/** Which storey the map shows: that of whoever is followed, until the operator chooses one. */

import { placeOf } from "./map/scene.js";
import { storeysOf } from "./whereabouts.js";

/** @import {Building} from "./building.js" */
/** @import {Moment} from "./types.js" */

/** The likeliest storey may change back and forth. The map leaves one that is still possible only after this time. */
const STEADY_S = 2;

export class StoreyChoice {
  /** Whether the map goes from storey to storey with somebody. */
  follows = true;
  /** Mission time at which that somebody was last on the storey that is shown. */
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
