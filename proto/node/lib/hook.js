"use strict";
// A hook that returns without calling `next` has either skipped the handler, or handed `next` to something
// that it did not await, such as a transaction. Only the garbage collector can tell the two apart.
const v8 = require("node:v8");
const vm = require("node:vm");
const { now, sleep } = require("./time");

const LATE_NEXT = "a hook called next() after its outcome was reported: await the call in the hook";
/** Each check delays a skip, so a hook that has never been late is trusted after this many skips. */
const CHECKED_SKIPS = 8;
/** A hook that has never been late may keep `next` by accident, so its skip counts after this time. */
const MAX_WAIT_SECONDS = 60;
const MIN_PAUSE_SECONDS = 0.25;
/** The pause after a collection, as a multiple of its duration. */
const PAUSE_FACTOR = 20;

/** @type {(() => void) | undefined} */
let gc = globalThis.gc;
/** All waiting calls share one collection. @type {Promise<void> | undefined} */
let collection;
let nextCollectionTime = 0;

async function collectGarbage() {
  await sleep(Math.max(MIN_PAUSE_SECONDS, nextCollectionTime - now()), { ref: false });
  if (!gc) {
    v8.setFlagsFromString("--expose-gc");
    gc = vm.runInNewContext("globalThis.gc");
    v8.setFlagsFromString("--no-expose-gc");
  }
  const start = now();
  gc?.();
  nextCollectionTime = now() + (now() - start) * PAUSE_FACTOR;
  collection = undefined;
}

/**
 * A function that was registered with `around`. It can replace the result or the error, but cannot drop either.
 * @template Input
 */
class Hook {
  #function;
  #skips = 0;
  #hasBeenLate = false;

  /** @param {(input: Input, next: () => Promise<unknown>) => unknown} hook @param {(text: string) => void} warn */
  constructor(hook, warn) {
    this.#function = hook;
    this.warn = warn;
  }

  /**
   * @param {Input} input
   * @param {() => Promise<unknown>} inner Runs the remaining hooks and the handler.
   * @param {AbortSignal} signal
   * @param {number} deadline When the work times out, on the clock of `now`.
   */
  async run(input, inner, signal, deadline) {
    /** The last call counts, because a hook may retry. @type {Promise<unknown> | undefined} */
    let call;
    let onCall = () => {};
    // This is a function of its own, because the suspended method would keep `next` reachable.
    const start = () => {
      const next = () => {
        onCall();
        call = inner();
        call.catch(() => {}); // A rejection that the hook does not await must not end the process.
        return call;
      };
      return { returned: this.#function(input, next), weakNext: new WeakRef(next) };
    };
    const { returned, weakNext } = start();
    const replacement = await returned;
    if (!call) {
      const called = new Promise((resolve) => (onCall = () => resolve((this.#hasBeenLate = true))));
      if (replacement !== null) await this.#wait(called, () => !call && Boolean(weakNext.deref()), signal, deadline);
    }
    if (!call) {
      this.#skips += replacement === null ? 0 : 1;
      onCall = () => {
        this.#hasBeenLate = true;
        this.warn(LATE_NEXT);
      };
    }
    const result = await call;
    return replacement === undefined ? result : replacement;
  }

  /**
   * Returns when `next` has been called, or when the handler counts as skipped.
   * @param {Promise<unknown>} called @param {() => boolean} mayCall
   * @param {AbortSignal} signal @param {number} deadline
   */
  async #wait(called, mayCall, signal, deadline) {
    if (this.#skips >= CHECKED_SKIPS && !this.#hasBeenLate) return;
    const end = now() + Math.min(MAX_WAIT_SECONDS, (deadline - now()) / 2);
    while (mayCall()) {
      signal.throwIfAborted();
      const left = this.#hasBeenLate ? Infinity : end - now();
      if (left <= 0) return void (this.#skips = CHECKED_SKIPS);
      collection ??= collectGarbage();
      await Promise.race([called, collection, sleep(Math.min(left, MIN_PAUSE_SECONDS))]);
    }
  }
}

module.exports = { Hook };
