"use strict";
// A fake client, and arguments for calling handlers, for unit tests without a cluster. See testing.d.ts.
/** @import { Declaration, Jobs } from "../../jobs" */
/** @import { Run } from "./cluster" */
const { Call } = require("../call");
const { promisified, takesCallback } = require("../callback");
const { Client: RealClient } = require("../client");
const { CarillonError } = require("../errors");
const { contentOf } = require("../json");
const { decode } = require("../protobuf/decode");
const { describe } = require("../text");
const { FakeCluster } = require("./cluster");
const { attempt, context, delivery, enqueued, event, published } = require("./context");

const MAX_RUNS = 10_000;

class Client extends RealClient {
  #cluster;
  #declared;

  /** @param {Jobs<any>} [jobs] */
  constructor(jobs) {
    const cluster = new FakeCluster(jobs === undefined);
    super({}, cluster);
    const all = [...(jobs ?? [])];
    const schedules = all.flatMap((one) => one.schedules);
    cluster.ApplyJobs({ jobs: all.map((one) => one.job), schedules, validateOnly: false });
    this.#cluster = cluster;
    this.#declared = new Map(all.map((one) => [one.job.name, one]));
    this.results = cluster.results;
  }

  get enqueued() {
    return [...this.#cluster.runs.values()].map((run) => enqueued(run.request));
  }

  get published() {
    return this.#cluster.events.map(published);
  }

  /** @param {unknown} error */
  failNext(error = new CarillonError("UNAVAILABLE", "a fake outage")) {
    this.#cluster.failures.push(error);
  }

  async runPending() {
    const { runs } = this.#cluster;
    const limit = runs.size + MAX_RUNS;
    // The map grows during the loop, when a handler enqueues a follow-up.
    for (const run of runs.values()) {
      if (runs.size > limit) throw new Error(`the handlers have enqueued more than ${MAX_RUNS} executions`);
      const { job, state, dedupKey = "" } = run.execution;
      const [declared, [holder = run]] = [this.#declared.get(job), this.#cluster.holders(job, dedupKey)];
      if (!declared || state !== "PENDING" || holder !== run) continue;
      try {
        await this.#perform(run, declared);
      } catch (error) {
        Object.assign(run.execution, { state: "FAILED", error: describe(error).message, result: undefined });
        throw error;
      }
    }
  }

  /** @param {Run} run @param {Declaration} declared */
  async #perform({ request, execution }, { job, handler }) {
    const config = contentOf(job.config, "", {});
    const controller = new AbortController();
    const { signal } = controller;
    const retries = request.retry?.retries ?? job.retry?.retries;
    const given = { config, job: job.name, execution: execution.id, labels: request.labels, signal };
    const inputs = retries === undefined ? given : { ...given, maxAttempts: retries + 1 };
    const { context: argument, outcome } = attempt(contentOf(request.payload, request.contentType, {}), inputs);
    execution.state = "RUNNING";
    // A worker calls the handler in the same way, so its callback and its unawaited work count here too.
    const { warn } = this.#cluster;
    const awaitWork = job.awaitWork ?? true;
    const call = new Call(controller, { timeout: Infinity, awaitWork, warn, check() {} });
    /** @type {Function} */
    const work = takesCallback(handler) ? promisified(handler) : handler;
    const value = await call.run(() => call.handle(work, argument));
    const { complete, fail } = outcome.returned(value, warn);
    if (!complete) {
      if (fail?.outcome !== "SNOOZED") throw new Error(fail?.error);
      execution.state = "DELAYED";
      return;
    }
    /** @param {string} type @param {readonly any[]} items */
    const decoded = (type, items = []) => items.map((one) => decode(type, one, true));
    Object.assign(execution, { state: "COMPLETED", result: complete.result, resultContentType: complete.contentType });
    this.#cluster.EnqueueBatch({ requests: decoded("EnqueueRequest", complete.enqueues) });
    this.#cluster.PublishEvents({ events: decoded("EventDraft", complete.events) });
  }
}

module.exports = { Client, context, delivery, event };
