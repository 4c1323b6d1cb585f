"use strict";

/** Limits the number of open calls. The others wait in order. */
class Gate {
  /** @type {Set<() => void>} */
  #waiting = new Set();
  #free;

  /** @param {number} capacity */
  constructor(capacity) {
    this.#free = capacity;
  }

  /**
   * @template T
   * @param {() => Promise<T>} action
   * @param {AbortSignal} [signal]
   */
  async run(action, signal) {
    signal?.throwIfAborted();
    if (this.#free > 0) this.#free -= 1;
    else await this.#turn(signal);
    try {
      return await action();
    } finally {
      const [next] = this.#waiting;
      if (next) next();
      else this.#free += 1;
    }
  }

  /** @param {AbortSignal} [signal] @returns {Promise<void>} */
  #turn(signal) {
    return new Promise((resolve, reject) => {
      const wake = (/** @type {Event | void} */ abort) => {
        this.#waiting.delete(wake);
        signal?.removeEventListener("abort", wake);
        if (abort) reject(signal?.reason);
        else resolve();
      };
      this.#waiting.add(wake);
      signal?.addEventListener("abort", wake);
    });
  }
}

module.exports = { Gate };
