"use strict";
/** @import * as api from "../api" */
/** @import * as types from ".." */
const { randomUUID } = require("node:crypto");
const { methods } = require("../api/schema");
const { Caller } = require("./cluster/caller");
const definitions = require("./definitions");
const { CarillonError, ExecutionFailed, rejectUnknown } = require("./errors");
const { quoted } = require("./text");
const { milliseconds, sleep, toSeconds } = require("./time");

const ENDED = ["COMPLETED", "FAILED", "TIMEOUT", "CANCELLED", "EXPIRED"];
const POLL_SECONDS = 8;

/**
 * Separates the options of a call from the fields of its request.
 * @template {types.CallOptions} T
 * @param {T} options
 */
function split({ idempotencyKey, idempotencyTTL, callTimeout, traceparent, signal, ...fields }) {
  return { fields, call: { idempotencyKey, idempotencyTTL, callTimeout, traceparent, signal } };
}

/** @param {unknown} key */
function checkedKey(key) {
  const isExact = typeof key === "string" || typeof key === "bigint" || Number.isSafeInteger(key);
  if (isExact && /^(?! )[ -~]{1,128}(?<! )$/.test(String(key))) return String(key);
  throw new TypeError(`invalid idempotency key ${quoted(key)}: use 1 to 128 printable ASCII characters`);
}

/** index.d.ts describes the methods. */
class Client {
  #caller;
  #timeout;
  /** @type {Set<Promise<unknown>>} */
  #writes = new Set();

  /**
   * @param {types.ClientOptions} options
   * @param {Pick<Caller, "call" | "warn" | "close">} [fake] Answers the calls of the fake client.
   */
  constructor({ callTimeout = 30, ...connection } = {}, fake = undefined) {
    this.#timeout = toSeconds(callTimeout, "callTimeout");
    this.#caller = fake ?? new Caller(connection);
  }

  /**
   * @template {keyof api.Methods} M
   * @param {M} method
   * @param {api.Methods[M][0]} request
   * @param {types.CallOptions} options
   * @returns {Promise<api.Methods[M][1]>}
   */
  async call(method, request = {}, options = {}) {
    if (methods[method]?.isStream !== false) throw new TypeError(`${quoted(method)} is not a unary API method`);
    const { idempotencyKey, idempotencyTTL, callTimeout = this.#timeout, traceparent, signal, ...rest } = options;
    rejectUnknown(rest);
    const timeout = toSeconds(callTimeout, "callTimeout");
    /** @type {Record<string, string>} */
    const metadata = traceparent ? { traceparent } : {};
    if (methods[method].isRead) return this.#caller.call(method, request, { timeout, metadata, signal });

    // A generated key is needed only for this call. The caller's own key gets the cluster's default lifetime.
    const hasOwnKey = idempotencyKey !== undefined;
    const ttl = idempotencyTTL ?? (hasOwnKey ? undefined : timeout + 60);
    metadata["idempotency-key"] = hasOwnKey ? checkedKey(idempotencyKey) : randomUUID();
    if (ttl !== undefined) metadata["idempotency-ttl"] = `${Math.ceil(toSeconds(ttl, "idempotencyTTL"))}s`;
    // The cluster compares the bytes of requests that have the same key.
    const keyOptions = { isSorted: hasOwnKey, mayOmitKey: !hasOwnKey };
    const write = this.#caller.call(method, request, { timeout, metadata, signal, ...keyOptions });
    this.#writes.add(write);
    const response = await write.finally(() => this.#writes.delete(write));
    /** @type {{ warnings?: string[] }} */ (response).warnings?.forEach(this.#caller.warn);
    return response;
  }

  /** @type {types.Client["enqueue"]} */
  async enqueue(job, payload, options) {
    return (await this.submit(job, payload, options)).execution;
  }

  /** @type {types.Client["submit"]} */
  async submit(job, payload, options = {}) {
    const { fields, call } = split(options);
    const { execution, disposition } = await this.call("Enqueue", { ...fields, job, payload }, call);
    return { execution, disposition, created: disposition === "CREATED" || disposition === "AFTER" };
  }

  /** @type {types.Client["enqueueMany"]} */
  async enqueueMany(job, payloads, options = {}) {
    const { fields, call } = split(options);
    const requests = [...payloads].map((payload) => ({ ...fields, job, payload }));
    if (requests.length === 0) return [];
    return (await this.call("EnqueueBatch", { requests }, call)).responses.map((one) => one.execution);
  }

  /** @type {types.Client["execution"]} */
  execution(execution, { logs, ...call } = {}) {
    return this.call("GetExecution", { execution, includeLogs: logs }, call);
  }

  /** @param {api.ListExecutionsRequestInput & types.CallOptions} options */
  async *executions(options = {}) {
    const { fields, call } = split(options);
    do {
      const page = await this.call("ListExecutions", fields, call);
      yield* page.executions;
      fields.pageToken = page.nextPageToken;
    } while (fields.pageToken);
  }

  /** @type {types.Client["wait"]} */
  async wait(execution, { timeout, signal, ...rest } = {}) {
    rejectUnknown(rest);
    signal?.throwIfAborted();
    const limit = timeout === undefined ? Infinity : toSeconds(timeout, "timeout");
    const ending = new AbortController();
    const abort = () => ending.abort(signal?.reason);
    let why = "";
    const expire = () => {
      const message = `execution ${execution} did not finish within ${limit} s${why && `: ${why}`}`;
      ending.abort(new CarillonError("DEADLINE_EXCEEDED", message, { reason: "WAIT_TIMEOUT" }));
    };
    const timer = limit < Infinity ? setTimeout(expire, milliseconds(limit)) : undefined;
    signal?.addEventListener("abort", abort);
    try {
      // The first poll is short, to learn why the execution is waiting.
      for (let poll = 0.1; ; poll = POLL_SECONDS) {
        const found = await this.#caller.call("AwaitExecution", { execution }, { poll, signal: ending.signal });
        if (ENDED.includes(found.state)) return found;
        why = found.waiting?.detail || `its state is ${found.state}`;
        await sleep(0.02);
      }
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
    }
  }

  /** @type {types.Client["result"]} */
  async result(execution, options) {
    const ended = await this.wait(execution, options);
    if (ended.state !== "COMPLETED") throw new ExecutionFailed(ended);
    return ended.result;
  }

  /** @type {types.Client["cancel"]} */
  cancel(execution, { reason, ...call } = {}) {
    return this.call("CancelExecution", { execution, reason }, call);
  }

  /** @type {types.Client["publish"]} */
  async publish(name, payload, options = {}) {
    const { fields, call } = split(options);
    return (await this.call("PublishEvents", { events: [{ ...fields, name, payload }] }, call)).items[0].id;
  }

  /** @type {types.Client["applyJob"]} */
  async applyJob(name, options = {}) {
    const { fields, call } = split(options);
    return definitions.applyJob(this.#cluster(call), name, fields);
  }

  /** @type {types.Client["applyJobs"]} */
  async applyJobs(jobs, { prune, dryRun, orphan, ...options } = {}) {
    const { fields, call } = split(options);
    rejectUnknown(fields);
    return definitions.applyJobs(this.#cluster(call), jobs, { prune, dryRun, orphan });
  }

  /** @type {types.Client["ensureJob"]} */
  async ensureJob(name, options = {}) {
    const { fields, call } = split(options);
    return definitions.ensureJob(this.#cluster(call), name, fields);
  }

  /** @type {types.Client["applyConsumer"]} */
  async applyConsumer(name, events, options = {}) {
    const { fields, call } = split(options);
    return definitions.applyConsumer(this.#cluster(call), name, events, fields);
  }

  /** @param {types.CallOptions} options @returns {import("./definitions").Cluster} */
  #cluster(options) {
    const { callTimeout = this.#timeout, traceparent, signal } = options;
    const timeout = toSeconds(callTimeout, "callTimeout");
    const metadata = traceparent ? { traceparent } : undefined;
    return {
      call: (method, request) => this.call(method, request, options),
      read: (method, request) => this.#caller.call(method, request, { timeout, metadata, signal, isRaw: "exact" }),
      warn: (text) => this.#caller.warn(text),
    };
  }

  async close() {
    await Promise.allSettled(this.#writes);
    this.#caller.close();
  }
}

module.exports = { Client };
