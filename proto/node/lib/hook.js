"use strict";
// A hook that returns without calling `next` has either skipped the handler, or handed `next` to something
// that it did not await, such as a transaction. The worker cannot tell which, so it waits for a while.
// The wait occupies a slot, because the cluster counts every lease. Once a hook is known to skip, the worker therefore
// waits only while work that the hook has started is pending.
const { now } = require("./time");
const { Work } = require("./unawaited");

const LATE_NEXT = "a hook called next() after its outcome was reported: await the call in the hook";
const NO_NEXT = "a hook has returned undefined without calling next(): await the call, or return null to skip at once";
const WARNING_SECONDS = 2;
const MAX_WAIT_SECONDS = 60;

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
    const work = this.#hasSkipped && !this.#hasBeenLate ? new Work("promises") : undefined;
    const next = () => {
      onCall();
      work?.close();
      call = inner();
      call.catch(() => {}); // A rejection that the hook does not await must not end the process.
      return call;
    };
    let replacement;
    try {
      replacement = await (work ? work.run(() => this.#function(input, next)) : this.#function(input, next));
      if (!call && (this.#hasBeenLate ? replacement !== null : replacement === undefined)) {
        const seconds = Math.min(MAX_WAIT_SECONDS, (deadline - now()) / 2);
        await this.#wait(seconds, signal, work, (listener) => (onCall = listener));
        if (!call) signal.throwIfAborted();
        this.#hasSkipped ||= !call;
      }
    } finally {
      work?.close();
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

  /**
   * Waits until `next` is called, the signal is aborted, the time is over, or the work has ended.
   * @param {number} seconds @param {AbortSignal} signal @param {Work | undefined} work
   * @param {(listener: () => void) => void} onNext
   */
  #wait(seconds, signal, work, onNext) {
    return new Promise((resolve) => {
      const timers = [setTimeout(end, signal.aborted ? 0 : Math.max(0, seconds * 1000))];
      if (!this.#hasBeenLate) timers.push(setTimeout(() => this.warn(NO_NEXT), WARNING_SECONDS * 1000));
      function end() {
        signal.removeEventListener("abort", end);
        resolve(timers.forEach(clearTimeout));
      }
      signal.addEventListener("abort", end);
      // Closing the work ends this wait too.
      if (work) setImmediate(() => work.finish().then(end));
      onNext(() => {
        this.#hasBeenLate = true;
        end();
      });
    });
  }
}

module.exports = { Hook };
