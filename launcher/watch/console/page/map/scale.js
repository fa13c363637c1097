/** The scale bar of the map. */

const LONGEST_PX = 140;

/**
 * Give the bar the greatest round length that fits. A round length is 1, 2 or 5 times a power of ten.
 * @param {HTMLElement} bar
 * @param {number} px_per_m
 */
export function showScale(bar, px_per_m) {
  const most_m = LONGEST_PX / px_per_m;
  const power_m = 10 ** Math.floor(Math.log10(most_m));
  const step = [5, 2].find((one) => one * power_m <= most_m) ?? 1;
  const length_m = Number((step * power_m).toPrecision(1));
  bar.style.width = `${length_m * px_per_m}px`;
  bar.textContent = `${length_m} m`;
}
