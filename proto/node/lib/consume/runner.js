"use strict";
/** @import { ConsumerRunnerOptions, Delivery, Duration } from "../.." */
/** @import { Caller } from "../cluster/caller" */
/** @import { Deliver } from "../types" */
const { isGeneratorObject } = require("node:util").types;
const { Call } = require("../call");
const { take } = require("../claim");
const { contentOf } = require("../json");
const { Service } = require("../service");
const { watchSignal } = require("../signal");
const { describe, quoted, sendable } = require("../text");
const { toSeconds } = require("../time");

class Reject extends Error {
  name = "Reject";

  /** @param {string} reason @param {{ delay?: Duration, final?: boolean }} options */
  constructor(reason = "", { delay, final = false } = {}) {
    super(reason);
    this.delay = delay === undefined ? undefined : toSeconds(delay, "delay");
    this.final = Boolean(final);
    if (this.delay !== undefined && (final || this.delay > 86_400)) {
      throw new RangeError(`invalid delay ${quoted(delay)}: use up to 24 hours, and omit it with final`);
    }
  }
}

/** @extends {Service<Delivery>} */
class ConsumerRunner extends Service {
  #maxTime;

  /** @param {ConsumerRunnerOptions} options */
  constructor({ handlers = {}, maxTime = 3600, ...options } = {}) {
    super(options);
    this.#maxTime = toSeconds(maxTime, "maxTime");
    for (const [name, handler] of Object.entries(handlers)) this.handler(name, handler);
  }

  run() {
    return this.serve(require.resolve("./thread"), { maxTime: this.#maxTime }, (message, caller) => {
      if (!take(message.claim)) return;
      void this.abortable(message.key, (controller) => this.#process(message, caller, controller));
    });
  }

  /** @param {Deliver} message @param {Caller} caller @param {AbortController} controller */
  async #process({ key, consumer, count, event: raw }, caller, controller) {
    const { signal } = controller;
    const { name, id, offset, time = new Date(0), source, replayed, headers } = raw;
    let rejection;
    try {
      const payload = contentOf(raw.payload, raw.contentType, {});
      const event = { name, id, offset, time, source, key: raw.key, count: 1, replayed, headers, payload };
      const watched = watchSignal(signal);
      const delivery = { consumer, event, count, signal: watched.signal };
      const call = new Call(controller, {
        timeout: this.#maxTime,
        warn: (text) => caller.warn(`consumer ${consumer}, event ${id}: ${text}`),
        check(result) {
          if (isGeneratorObject(result)) throw new TypeError("the handler returned a generator: use an async function");
          if (watched.isUsed() && call.wasAborted) signal.throwIfAborted();
        },
      });
      await this.invoke(consumer, delivery, call);
    } catch (error) {
      const { message, details } = describe(error);
      rejection = { reason: sendable(message, 512) };
      if (error instanceof Reject) Object.assign(rejection, { delay: error.delay, final: error.final });
      else if (!signal.aborted) caller.warn(`consumer ${consumer} failed at event ${id}: ${details}`);
    }
    this.post({ kind: "end", consumer, offset, key, rejection });
  }
}

module.exports = { ConsumerRunner, Reject };
