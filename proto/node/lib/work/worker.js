"use strict";
/** @import { Context, WorkerOptions } from "../.." */
/** @import { Caller } from "../cluster/caller" */
/** @import { Start, ToHandler } from "../types" */
const { hostname } = require("node:os");
const { version } = require("../../package.json");
const { take } = require("../claim");
const { Masker } = require("../masking/masker");
const { Service, withSignal } = require("../service");
const { describe } = require("../text");
const { capture } = require("./capture");
const { makeContext } = require("./context");
const { fetchSecrets, readInputs } = require("./inputs");
const { Outcome } = require("./outcome");
const { Output } = require("./output");
const { failure } = require("./reports");

/** @extends {Service<Context>} */
class Worker extends Service {
  #description;
  #capturesOutput;

  /** @param {WorkerOptions} options */
  constructor({ handlers = {}, name, queues, labels, module, captureOutput = true, ...options } = {}) {
    super({ ...options, concurrency: options.concurrency ?? 4 });
    const host = hostname();
    name ??= `${host}-${process.pid}`;
    const hello = { name, version, host, process: process.pid, queues, labels: { host, ...labels } };
    this.#description = { hello, module };
    this.#capturesOutput = captureOutput;
    for (const [key, handler] of Object.entries(handlers)) this.handler(key, /** @type {any} */ (handler));
  }

  /** @param {import("../../jobs").Jobs<any>} jobs */
  include(jobs) {
    for (const { job, handler } of jobs) {
      if (job.module !== (this.#description.module ?? "")) {
        throw new Error(`job '${job.name}' needs a worker with the option module: "${job.module}"`);
      }
      this.handler(job.handler, handler);
    }
    return this;
  }

  async run() {
    await this.serve(require.resolve("./thread"), this.#description, (/** @type {ToHandler} */ message, caller) => {
      if (message.kind === "start") void this.#start(message, caller);
      if (message.kind === "failed") this.emit("failed", message.failure);
      if (message.kind === "ready") this.emit("ready");
    });
  }

  /** @param {Start} start @param {Caller} caller */
  async #start(start, caller) {
    const { token } = start.lease;
    const report = await this.abortable(token, (signal) => this.#perform(start, caller, signal)).catch((error) =>
      failure("FAILED", `cannot start the handler: ${describe(error).message}`, "NOT_STARTED"),
    );
    if (report) this.post({ kind: "end", token, report });
  }

  /**
   * Returns the attempt's report, or nothing if the lease was handed back before the handler could start.
   * @param {Start} start @param {Caller} caller @param {AbortSignal} signal
   */
  async #perform(start, caller, signal) {
    const { lease, claim } = start;
    const secrets = await fetchSecrets(start, caller, signal);
    const inputs = await readInputs(start, caller, signal);
    const masker = new Masker(secrets.values(), lease.masking);
    const output = new Output(lease, masker, (message) => this.post(message));
    const outcome = new Outcome(masker, lease.maxResultBytes);
    const host = lease.host || this.#description.hello.labels.host;
    // A hook may be a transaction, which rolls back after an interruption.
    let canNoticeStop = this.hasHooks;
    const members = { ...inputs, ...makeContext(secrets, output, outcome), host };
    const context = withSignal(members, signal, () => (canNoticeStop = true));
    if (!take(claim)) return undefined;
    try {
      const check = () => this.hasHooks && signal.throwIfAborted();
      const timeout = Math.min(lease.timeout || Infinity, lease.progressTimeout || Infinity);
      const invoke = () => this.invoke(lease.handler, context, signal, timeout, check);
      const report = outcome.returned(await (this.#capturesOutput ? capture(output, invoke) : invoke()));
      return { ...report, isWhole: !canNoticeStop };
    } catch (error) {
      const { message, details } = describe(error);
      output.write(`${details}\n`, "STDERR");
      return outcome.threw(message);
    } finally {
      output.close(signal.aborted);
    }
  }
}

module.exports = { Worker };
