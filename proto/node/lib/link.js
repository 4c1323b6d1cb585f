"use strict";
// The background thread's link to the program's thread. See service.js.
const threads = require("node:worker_threads");
const { Caller } = require("./cluster/caller");
const { CarillonError } = require("./errors");
const { now } = require("./time");

const BLOCKED_SECONDS = 1;

class Link {
  port = /** @type {threads.MessagePort} */ (threads.parentPort);
  caller = new Caller({
    ...threads.workerData.connection,
    onWarning: (text) => this.port.postMessage({ kind: "warning", text }),
  });
  /** When the unanswered ping was sent. */
  #pingTime = Infinity;

  constructor() {
    this.port.on("message", ({ kind }) => kind === "pong" && (this.#pingTime = Infinity));
    setInterval(() => {
      if (this.#pingTime < Infinity) return;
      this.#pingTime = now();
      this.port.postMessage({ kind: "ping" });
    }, 250);
  }

  /** Whether the program's event loop is blocked, so that it could not start more work. */
  get isBlocked() {
    return now() > this.#pingTime + BLOCKED_SECONDS;
  }

  /** Ends this thread, but not the process, when the work has ended. @param {Promise<unknown>} work */
  async exitAfter(work) {
    try {
      await work;
    } catch (error) {
      if (!(error instanceof CarillonError)) throw error;
      this.port.postMessage({ ...error, kind: "refused", text: error.message });
    }
    this.caller.close();
    setImmediate(() => process.exit());
  }
}

module.exports = { Link };
