/** Keeps the screen on, because a browser gives a locked phone no signal. */

export class ScreenLock {
  /** @type {WakeLockSentinel | undefined} */
  #lock;

  /** Browsers release the wake lock whenever the page is hidden, and some browsers grant it only after a touch. */
  constructor() {
    for (const chance of ["visibilitychange", "pointerup"]) document.addEventListener(chance, () => this.keepAwake());
    this.keepAwake();
  }

  /** Why the screen may lock; empty if it stays on. */
  get fault() {
    if (this.#lock && !this.#lock.released) return "";
    const why = navigator.wakeLock ? "The phone refuses to stay on" : "This browser cannot keep it on";
    return `${why}, and a locked phone is silent. Turn off auto-lock${navigator.wakeLock ? " and power saving" : ""}.`;
  }

  async keepAwake() {
    if (this.fault) this.#lock = (await navigator.wakeLock?.request("screen").catch(() => undefined)) ?? this.#lock;
  }
}
