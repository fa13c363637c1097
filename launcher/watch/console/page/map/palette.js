/** The style sheet's colours, for canvases. */

const NAMES = /** @type {const} */ ([
  "page",
  "floor",
  "wall",
  "pillar",
  "unexplored",
  "found",
  "gained",
  "ordered",
  "ink",
  "soft",
  "faint",
  "panel",
  "held",
  "shaky",
  "broken",
  "unsure",
  "robot",
  "person",
  "on-solid",
]);

/** @typedef {Record<typeof NAMES[number], string>} Palette */

/** @returns {Palette} the colours of the present theme */
export function readPalette() {
  const probe = document.createElement("i");
  document.body.append(probe);
  const colours = NAMES.map((name) => {
    probe.style.color = `var(--${name})`;
    return [name, getComputedStyle(probe).color];
  });
  probe.remove();
  return Object.fromEntries(colours);
}

/**
 * Fit a canvas to its place on the page.
 * @param {HTMLCanvasElement} canvas
 * @returns {CanvasRenderingContext2D} in pixels of the page
 */
export function prepared(canvas) {
  const ratio = Math.min(2, devicePixelRatio || 1);
  const [width, height] = [Math.round(canvas.clientWidth * ratio), Math.round(canvas.clientHeight * ratio)];
  if (canvas.width !== width || canvas.height !== height) [canvas.width, canvas.height] = [width, height];
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, canvas.clientWidth, canvas.clientHeight);
  return context;
}

/**
 * Slanted lines, for areas that have to differ in more than colour.
 * @param {CanvasRenderingContext2D} context
 * @param {string} colour
 * @param {number} gap_px
 * @param {boolean} isCrossed whether the lines run both ways
 */
export function hatching(context, colour, gap_px = 7, isCrossed = false) {
  const tile = document.createElement("canvas");
  tile.width = tile.height = gap_px * 2;
  const lines = /** @type {CanvasRenderingContext2D} */ (tile.getContext("2d"));
  lines.strokeStyle = colour;
  lines.lineWidth = 2;
  lines.beginPath();
  for (const start of [-gap_px * 2, 0, gap_px * 2]) {
    lines.moveTo(start - 2, gap_px * 2 + 2);
    lines.lineTo(start + gap_px * 2 + 2, -2);
  }
  if (isCrossed) {
    lines.moveTo(0, 0);
    lines.lineTo(gap_px * 2, gap_px * 2);
  }
  lines.stroke();
  return /** @type {CanvasPattern} */ (context.createPattern(tile, "repeat"));
}
