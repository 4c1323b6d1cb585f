"use strict";
// Answers the calls of the fake client from memory, in place of a cluster's nodes.
/** @import * as api from "../../api" */
const { methods } = require("../../api/schema");
const { CarillonError } = require("../errors");
const { decode } = require("../protobuf/decode");
const { encode } = require("../protobuf/encode");
const { describe, warner } = require("../text");
const { now } = require("../time");
const { checkJob, checkRanges, checkRequest, dispositionOf, keyOf, ruleOf } = require("./rules");

/**
 * An execution, and the request that gave it its payload. A DELAYED execution has snoozed.
 * @typedef {{ request: api.EnqueueRequest, execution: api.ExecutionInput & { id: string, job: string } }} Run
 */

/** @param {number} number */
const idOf = (number) => String(number).padStart(13, "0");

/** @param {string} what */
const notFound = (what) => new CarillonError("NOT_FOUND", `${what} not found`, { reason: "NOT_FOUND" });

/** @param {Run} run */
const isLive = ({ execution }) => ["PENDING", "RUNNING", "DELAYED"].includes(String(execution.state));

/** Each method with a capitalized name serves the API method of that name. JSON values stay bytes. */
class FakeCluster {
  /** @type {Map<string, api.Job>} */
  jobs = new Map();
  /** @type {Map<string, Run>} */
  runs = new Map();
  /** @type {api.EventDraft[]} */
  events = [];
  /** @type {Map<string, unknown>} */
  results = new Map();
  /** @type {unknown[]} */
  failures = [];
  warn = warner();
  #acceptsAnyJob;
  /** @type {Map<string, { request: string, answer: Uint8Array }>} */
  #answers = new Map();
  /** The executions of each job and deduplication key. @type {Map<string, Run[]>} */
  #holders = new Map();
  /** The open throttle window of each job and key. @type {Map<string, { execution: string, end: number }>} */
  #windows = new Map();

  /** @param {boolean} acceptsAnyJob */
  constructor(acceptsAnyJob) {
    this.#acceptsAnyJob = acceptsAnyJob;
  }

  /** @type {import("../cluster/caller").Caller["call"]} */
  async call(method, request, { metadata, signal, isSorted, isRaw, mayOmitKey } = {}) {
    const serve = /** @type {any} */ (this)[method];
    if (!serve) throw new Error(`the fake client does not support ${method}: use a cluster`);
    const types = methods[method];
    const body = Buffer.from(encode(types.request, request, isSorted));
    signal?.throwIfAborted();
    if (this.failures.length > 0) throw this.failures.shift();
    const key = mayOmitKey ? undefined : metadata?.["idempotency-key"];
    const [first, whole] = [this.#answers.get(key ?? ""), `${method} ${body.toString("base64")}`];
    if (first && first.request !== whole) {
      const message = `the idempotency key '${key}' was used for a different request`;
      throw new CarillonError("INVALID_ARGUMENT", message, { reason: "IDEMPOTENCY_KEY_REUSED" });
    }
    const answer = first?.answer ?? encode(types.response, serve.call(this, decode(types.request, body, true)));
    if (key) this.#answers.set(key, { request: whole, answer });
    return decode(types.response, answer, isRaw);
  }

  close() {}

  /** Returns the unfinished executions that have this key, oldest first. @param {string} job @param {string} key */
  holders(job, key) {
    const live = (this.#holders.get(`${job} ${key}`) ?? []).filter(isLive);
    if (key) this.#holders.set(`${job} ${key}`, live);
    return live;
  }

  /** Ends a waiting execution with the result that the test has prepared for its job. @param {Run} run */
  #endIfPrepared({ execution }) {
    if (execution.state !== "PENDING" || !this.results.has(execution.job)) return;
    const result = this.results.get(execution.job);
    const failed = result instanceof Error && { state: "FAILED", error: describe(result).message };
    Object.assign(execution, failed || { state: "COMPLETED", result });
  }

  /** @param {api.EnqueueRequest} request @param {string} prefix */
  #check(request, prefix) {
    const job = this.#acceptsAnyJob ? this.jobs.get(request.job) : this.GetJob(request);
    checkRequest(request, job, prefix);
    const holder = ruleOf(request, job).conflict === "REFUSE" && this.holders(request.job, keyOf(request, job)).at(-1);
    if (!holder) return;
    const message = `execution ${holder.execution.id} already holds this deduplication key`;
    throw new CarillonError("ALREADY_EXISTS", message, { reason: "DUPLICATE_EXECUTION" });
  }

  /** @param {api.EnqueueRequest} request */
  #accept(request) {
    const { job, payload, contentType, labels } = request;
    const [rule, dedupKey] = [ruleOf(request, this.jobs.get(job)), keyOf(request, this.jobs.get(job))];
    const throttle = dedupKey && rule.conflict === "THROTTLE" ? rule.window : undefined;
    const window = this.#windows.get(`${job} ${dedupKey}`);
    if (throttle && window && now() < window.end) return { execution: window.execution, disposition: "THROTTLED" };
    const holders = this.holders(job, dedupKey);
    const newest = holders.at(-1);
    const waiting = newest?.execution.state === "PENDING" ? newest.request : undefined;
    const disposition = newest ? dispositionOf(rule.conflict, request, waiting) : "CREATED";
    if (newest && disposition !== "AFTER") {
      if (disposition !== "KEPT") {
        for (const one of [newest.execution, newest.request]) Object.assign(one, { payload, contentType, labels });
      }
      return { execution: newest.execution.id, disposition };
    }
    const id = idOf(this.runs.size + 1);
    /** @type {Run} */
    const run = { request, execution: { id, job, state: "PENDING", payload, contentType, labels, dedupKey } };
    this.runs.set(id, run);
    holders.push(run);
    if (throttle) this.#windows.set(`${job} ${dedupKey}`, { execution: id, end: now() + throttle });
    this.#endIfPrepared(run);
    return { execution: id, disposition };
  }

  /** @param {api.EnqueueRequest} request */
  Enqueue(request) {
    this.#check(request, "");
    return this.#accept(request);
  }

  /** @param {{ requests: api.EnqueueRequest[] }} request */
  EnqueueBatch({ requests }) {
    requests.forEach((one, index) => this.#check(one, `requests[${index}].`));
    return { responses: requests.map((one) => this.#accept(one)) };
  }

  /** @param {string} id */
  #run(id) {
    const run = this.runs.get(id);
    if (run) return run;
    throw notFound(`execution '${id}'`);
  }

  /** @param {api.GetExecutionRequest} request */
  GetExecution({ execution }) {
    return this.#run(execution).execution;
  }

  /** @param {api.AwaitExecutionRequest} request */
  AwaitExecution({ execution }) {
    const run = this.#run(execution);
    this.#endIfPrepared(run);
    if (!isLive(run)) return run.execution;
    const advice = `call the fake client's results.set("${run.execution.job}", value) or runPending()`;
    const message = `execution ${execution} has not ended: ${advice}`;
    throw new CarillonError("DEADLINE_EXCEEDED", message, { reason: "WAIT_TIMEOUT" });
  }

  /** @param {api.CancelExecutionRequest} request */
  CancelExecution({ execution, reason }) {
    const found = this.#run(execution).execution;
    const isWaiting = found.state === "PENDING" || found.state === "DELAYED";
    return isWaiting ? Object.assign(found, { state: "CANCELLED", cancelReason: reason }) : found;
  }

  /** @param {{ events: api.EventDraft[] }} request */
  PublishEvents({ events }) {
    events.forEach((one, index) => checkRanges("EventDraft", one, `events[${index}].`));
    return { items: events.map((one) => ({ id: idOf(this.events.push(one)) })) };
  }

  /** @param {{ job: string }} request */
  GetJob({ job }) {
    const found = this.jobs.get(job);
    if (found) return found;
    throw notFound(`job '${job}'`);
  }

  /** @param {{ job: api.Job }} request */
  CreateJob({ job }) {
    checkJob(job, "job.");
    if (this.jobs.has(job.name)) throw new CarillonError("ALREADY_EXISTS", `job '${job.name}' exists`);
    this.jobs.set(job.name, job);
    return job;
  }

  /** @param {Pick<api.ApplyJobsRequest, "jobs" | "schedules" | "validateOnly">} request */
  ApplyJobs({ jobs, schedules, validateOnly }) {
    jobs.forEach((one, index) => checkJob(one, `jobs[${index}].`));
    schedules.forEach((one, index) => checkRanges("Schedule", one, `schedules[${index}].`));
    for (const job of validateOnly ? [] : jobs) this.jobs.set(job.name, job);
    return { items: jobs.map((job) => ({ job: job.name, after: job })) };
  }

  ListSchedules() {
    return {};
  }

  /** @param {{ consumer: api.Consumer }} request */
  CreateConsumer({ consumer }) {
    checkRanges("Consumer", consumer, "consumer.");
    return consumer;
  }
}

module.exports = { FakeCluster, idOf };
