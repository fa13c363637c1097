/** The picture that the map was made from. */

/** @import {Palette} from "./palette.js" */
/** @import {PlanFrame} from "../types.js" */

export class Underlay {
  #picture = new Image();
  #bounds;

  /**
   * @param {PlanFrame} frame
   * @param {() => void} loaded is called when the picture can be drawn
   */
  constructor({ webp, bounds }, loaded) {
    this.#bounds = bounds;
    this.#picture.onload = loaded;
    this.#picture.src = `data:image/webp;base64,${webp}`;
  }

  /**
   * Blend the picture with the floor and its walls, so that the picture's background does not hide them.
   * @param {CanvasRenderingContext2D} context in metres of the map frame
   * @param {Palette} colours
   */
  draw(context, colours) {
    if (!this.#picture.naturalWidth) return;
    const [left, bottom, right, top] = this.#bounds;
    const isDark = Number(colours.floor.match(/\d+/)?.[0]) < 128;
    context.save();
    context.scale(1, -1); // the first row of a picture is its top
    context.globalAlpha = 0.6;
    context.globalCompositeOperation = isDark ? "screen" : "multiply";
    if (isDark) context.filter = "invert(1) hue-rotate(180deg)";
    context.imageSmoothingQuality = "high";
    context.drawImage(this.#picture, left, -top, right - left, top - bottom);
    context.restore();
  }
}
