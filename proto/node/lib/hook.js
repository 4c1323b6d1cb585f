"use strict";
// A hook that returns without calling `next` has either skipped the handler, or handed `next` to something
// that it did not await, such as a transaction. The worker cannot tell which, so it waits for a while.
const { now } = require("./time");

const LATE_NEXT = "a hook called next() after its outcome was reported: await the call in the hook";
/** The wait for `next` when a hook first seems to skip a handler. */
const FIRST_WAIT_SECONDS = 2;
/** The wait once a hook has called `next` after returning. */
const LONG_WAIT_SECONDS = 60;

/**
 * A function that was registered with `around`. It can replace the result or the error, but cannot drop either.
 * @template Input
 */
class Hook {
  #function;
  #hasSkipped = false;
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
    const replacement = await this.#function(input, () => {
      onCall();
      call = inner();
      call.catch(() => {}); // A rejection that the hook does not await must not end the process.
      return call;
    });
    if (!call && (this.#hasBeenLate ? replacement !== null : replacement === undefined && !this.#hasSkipped)) {
      const seconds = Math.min(this.#hasBeenLate ? LONG_WAIT_SECONDS : FIRST_WAIT_SECONDS, (deadline - now()) / 2);
      await new Promise((resolve) => {
        const timer = setTimeout(() => resolve((this.#hasSkipped = true)), Math.max(0, seconds * 1000));
        onCall = () => {
          this.#hasBeenLate = true;
          resolve(clearTimeout(timer));
        };
      });
      if (!call) signal.throwIfAborted();
    }
    if (!call) {
      onCall = () => {
        this.#hasBeenLate = true;
        this.warn(LATE_NEXT);
      };
    }
    const result = await call;
    return replacement === undefined ? result : replacement;
  }
}

module.exports = { Hook };
