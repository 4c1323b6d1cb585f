"use strict";
/** @import * as api from "../../api" */
/** @import { ContextMethods } from "../../context" */
/** @import { Outcome } from "./outcome" */
/** @import { Output } from "./output" */
const { format } = require("node:util");
const { quoted } = require("../text");
const { toSeconds } = require("../time");

const MAX_DELAY = 31 * 86_400;

/** @param {unknown} duration @param {number} minSeconds */
function delay(duration, minSeconds) {
  const seconds = toSeconds(duration, "delay");
  if (seconds > MAX_DELAY) throw new RangeError(`invalid delay ${quoted(duration)}: use at most ${MAX_DELAY} seconds`);
  return Math.max(seconds, minSeconds);
}

/**
 * Returns the methods of a context. They do not use `this`, so a handler can destructure them.
 * @param {Map<string, Buffer>} secrets @param {Output} output @param {Outcome} outcome
 * @returns {ContextMethods}
 */
function makeContext(secrets, output, outcome) {
  /** @param {api.LogLine_Stream} stream @returns {(...values: unknown[]) => void} */
  const printer = (stream) => (...values) => output.write(`${format(...values)}\n`, stream);
  const secretBytes = (/** @type {string} */ name) => {
    const value = secrets.get(name);
    if (!value) throw new Error(`the job has no secret ${quoted(name)}: add it to the job's "secrets"`);
    return Buffer.from(value);
  };
  const levels = { info: printer("STDOUT"), warn: printer("STDERR"), error: printer("STDERR") };
  return {
    log: Object.assign(printer("STDOUT"), levels),
    secret: (name) => secretBytes(name).toString(),
    secretBytes,
    progress(percent, message = "") {
      // A sum of fractions may miss its limit by a rounding error.
      if (!(typeof percent === "number" && percent > -1 && percent < 101)) {
        throw new RangeError(`progress must be a number from 0 to 100, not ${quoted(percent)}`);
      }
      output.progress(Math.max(0, Math.floor(percent)), String(message));
    },
    emit(name, payload, options = {}) {
      outcome.emit(name, payload, options);
      output.touch();
    },
    enqueue(job, payload, options = {}) {
      outcome.enqueue({ ...options, job, payload });
      output.touch();
    },
    retryAfter: (duration) => void (outcome.next = { retryAfter: delay(duration, 0) }),
    noRetry: () => void (outcome.next = { final: true }),
    snooze: (duration) => void (outcome.next = { snooze: delay(duration, 1) }),
    hold(duration, options = {}) {
      const { scope = "key", name = "" } = options;
      if (typeof options !== "object" || !["key", "job", "queue", "pool"].includes(scope)) {
        throw new TypeError(`invalid hold ${quoted(options)}: use { scope, name } with key, job, queue or pool`);
      }
      outcome.hold(/** @type {api.Hold_Scope} */ (scope.toUpperCase()), String(name), delay(duration, 1));
    },
  };
}

module.exports = { makeContext };
