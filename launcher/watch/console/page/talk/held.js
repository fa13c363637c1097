/** A button that acts while it is held: by a finger, the mouse, Space or Enter. */

/**
 * @param {HTMLElement} button
 * @param {() => void} press
 * @param {() => void} release is also called when the page loses the focus, so that no button sticks
 */
export function whileHeld(button, press, release) {
  let held = false;
  const set = (/** @type {boolean} */ now) => {
    if (now === held) return;
    held = now;
    button.classList.toggle("held", held);
    (held ? press : release)();
  };
  button.onpointerdown = (event) => {
    if (event.button !== 0) return;
    button.setPointerCapture(event.pointerId);
    set(true);
  };
  button.onkeydown = (event) => {
    if (event.key !== " " && event.key !== "Enter") return;
    event.preventDefault();
    set(true);
  };
  button.oncontextmenu = (event) => event.preventDefault(); // a long touch would open the context menu
  for (const end of ["pointerup", "pointercancel", "keyup", "blur"]) button.addEventListener(end, () => set(false));
  window.addEventListener("blur", () => set(false));
  document.addEventListener("visibilitychange", () => set(false));
}
