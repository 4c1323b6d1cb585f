"use strict";
// The launcher of a module's functions uses this file too, so it must require nothing from the package.
const { performance } = require("node:perf_hooks");

/**
 * A connection on which the call expects an answer. A client library may return a promise that only its
 * socket's listener settles, or take a callback, so that no `await` shows its work.
 */
class Conversation {
  #bytes = 0;
  #time = 0;
  #isAnswered = false;

  /** @param {import("node:net").Socket} socket @param {boolean} isOwn Whether the call has opened the connection. */
  constructor(socket, isOwn) {
    this.socket = socket;
    this.isOwn = isOwn;
  }

  ask() {
    [this.#bytes, this.#time, this.#isAnswered] = [this.socket.bytesRead ?? 0, performance.now(), false];
  }

  get hasEnded() {
    const { destroyed, writableEnded, bytesRead = 0 } = this.socket;
    return destroyed || writableEnded || bytesRead !== this.#bytes;
  }

  /** Some protocols never answer, so silence counts for long only while a promise waits. @param {boolean} hasPromise */
  isBusy(hasPromise) {
    if (this.socket.destroyed) return false;
    if ((this.socket.bytesRead ?? 0) !== this.#bytes) {
      this.ask();
      this.#isAnswered = true;
    }
    const silence = performance.now() - this.#time;
    if (this.#isAnswered) return (hasPromise || this.isOwn) && silence < 100;
    return hasPromise || (this.isOwn && silence < 1000);
  }
}

/** The conversations of one call. */
class Conversations {
  /** @type {Map<object, Conversation>} */
  #all = new Map();
  #own = new WeakSet();

  /** @param {import("node:net").Socket} socket @param {boolean} isNew */
  ask(socket, isNew) {
    if ("_isStdio" in socket) return;
    if (isNew) this.#own.add(socket);
    if (this.#all.size % 256 === 255 && !this.#all.has(socket)) this.dropEnded();
    const one = this.#all.get(socket) ?? new Conversation(socket, this.#own.has(socket));
    this.#all.set(socket, one);
    one.ask();
  }

  /** What was answered before the function returned has been awaited. */
  dropEnded() {
    for (const [socket, one] of this.#all) if (one.hasEnded) this.#all.delete(socket);
  }

  /** @param {boolean} hasPromise */
  areBusy(hasPromise) {
    return [...this.#all.values()].some((one) => one.isBusy(hasPromise));
  }
}

module.exports = { Conversations };
