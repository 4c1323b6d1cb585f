"use strict";
/** @import { Context, RunOptions, WorkerOptions } from "../.." */
/** @import { Caller } from "../cluster/caller" */
/** @import { Start, ToHandler } from "../types" */
const { hostname } = require("node:os");
const { version } = require("../../package.json");
const { Call } = require("../call");
const { fateOf, take } = require("../claim");
const { rejectUnknown } = require("../errors");
const { contentOf } = require("../json");
const { Masker } = require("../masking/masker");
const { Service } = require("../service");
const { watchSignal } = require("../signal");
const { describe, quoted } = require("../text");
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
    super({ ...options, concurrency: options.concurrency ?? 4 }, ["ready", "completed", "failed"]);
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

  /** @param {RunOptions} options */
  async run({ burst = false, maxAttempts = Infinity, ...rest } = {}) {
    rejectUnknown(rest);
    if (!(maxAttempts >= 1 && (Number.isInteger(maxAttempts) || maxAttempts === Infinity))) {
      throw new RangeError(`maxAttempts must be 1 or more, not ${quoted(maxAttempts)}`);
    }
    const data = { ...this.#description, limits: { burst, maxAttempts } };
    await this.serve(require.resolve("./thread"), data, (/** @type {ToHandler} */ message, caller) => {
      if (message.kind === "start") void this.#start(message, caller);
      if (message.kind === "failed") this.emit("failed", message.failure);
      if (message.kind === "ready") this.emit("ready");
      if (message.kind !== "completed") return;
      try {
        this.emit("completed", { ...message.completion, result: contentOf(message.result, message.contentType) });
      } catch (error) {
        // The listener may have been written for another library's arguments, and never have run before.
        caller.warn(`a listener of the event 'completed' has failed: ${describe(error).message}`);
      }
    });
  }

  /** @param {Start} start @param {Caller} caller */
  async #start(start, caller) {
    const { token } = start.lease;
    const report = await this.abortable(token, (controller) => this.#perform(start, caller, controller)).catch(
      (error) => failure("FAILED", `cannot start the handler: ${describe(error).message}`, "NOT_STARTED"),
    );
    if (report) this.post({ kind: "end", token, report, isWatched: this.listenerCount("completed") > 0 });
  }

  /**
   * Returns the attempt's report, or nothing if the lease was handed back before the handler could start.
   * @param {Start} start @param {Caller} caller @param {AbortController} controller
   */
  async #perform(start, caller, controller) {
    const { signal } = controller;
    const { lease, claim } = start;
    const secrets = await fetchSecrets(start, caller, signal);
    const inputs = await readInputs(start, caller, signal);
    const masker = new Masker(secrets.values(), lease.masking);
    const output = new Output(lease, masker, (message) => this.post(message));
    const outcome = new Outcome(masker, lease.maxResultBytes);
    const host = lease.host || this.#description.hello.labels.host;
    const watched = watchSignal(signal);
    const context = { ...inputs, ...makeContext(secrets, output, outcome), host, signal: watched.signal };
    let isRolledBack = false;
    if (!take(claim)) return undefined;
    const warn = (/** @type {string} */ text) => {
      if (output.isClosed) caller.warn(`execution ${lease.execution} (${lease.job}): ${masker.text(text)}`);
      else output.write(`warning: ${text}\n`, "STDERR");
    };
    const call = new Call(controller, {
      timeout: Math.min(lease.timeout || Infinity, lease.progressTimeout || Infinity),
      warn,
      mayOverrun: Boolean(lease.maxOverrun),
      awaitWork: lease.awaitWork,
      noRetry: context.noRetry,
      // A hook may be a transaction, which must commit only if the result counts.
      check: () => {
        const fate = fateOf(claim);
        const counts = fate !== "discarded" && (!call.wasAborted || (fate === "overrun" && !watched.isUsed()));
        isRolledBack = this.hasHooks && !counts;
        if (isRolledBack) throw signal.reason ?? new DOMException("the attempt has been stopped", "AbortError");
      },
    });
    let report;
    try {
      const invoke = () => this.invoke(lease.handler, context, call);
      report = outcome.returned(await (this.#capturesOutput ? capture(output, invoke) : invoke()), warn);
    } catch (error) {
      const { message, details } = describe(error);
      output.write(`${details}\n`, "STDERR");
      report = outcome.threw(message, warn);
    }
    output.close(signal.aborted);
    const wasAborted = this.hasHooks ? signal.aborted : call.wasAborted;
    const mayBePartial = call.hasStarted ? wasAborted && watched.isUsed() : signal.aborted;
    return { ...report, isWhole: !mayBePartial && !isRolledBack };
  }
}

module.exports = { Worker };
