"use strict";
// The arguments with which a unit test calls a handler. testing.d.ts describes them.
/** @import * as api from "../../api" */
/** @import * as types from "../../testing" */
const { contentOf } = require("../json");
const { Masker } = require("../masking/masker");
const { decode } = require("../protobuf/decode");
const { encode } = require("../protobuf/encode");
const { makeContext } = require("../work/context");
const { Outcome } = require("../work/outcome");
const { idOf } = require("./cluster");

/** @type {typeof types.event} */
function event(name, payload, { key = "", headers = {} } = {}) {
  const usual = { id: idOf(1), offset: 1, time: new Date(), source: "test", count: 1, replayed: false };
  return { name, ...usual, key: String(key), headers, payload };
}

/** @type {typeof types.delivery} */
function delivery(one, { consumer = "test", count = 1, signal = new AbortController().signal } = {}) {
  return { consumer, event: one, count, signal };
}

/** @param {api.EventDraft} draft */
const published = ({ name, payload, contentType, key, headers }) =>
  event(name, contentOf(payload, contentType, {}), { key, headers });

/** Returns a decoded message without the fields that have their default. @param {any} message @returns {any} */
function withoutDefaults(message) {
  const entries = [];
  for (const [name, value] of Object.entries(message)) {
    const isMessage = value?.constructor === Object && name !== "labels";
    const one = isMessage ? withoutDefaults(value) : value;
    const isEmpty = (Array.isArray(one) || one?.constructor === Object) && Object.keys(one).length === 0;
    const isDefault = one === 0 ? name !== "retries" : !one || /^[A-Z_]+_UNSPECIFIED$/.test(one);
    if (!isEmpty && !isDefault) entries.push([name, one]);
  }
  return Object.fromEntries(entries);
}

/** @param {api.EnqueueRequest} request @returns {types.Enqueued} */
function enqueued({ job, payload, contentType, ...options }) {
  return { job, payload: contentOf(payload, contentType, {}), options: withoutDefaults(options) };
}

/**
 * Returns a context that validates a handler's calls as a worker does, and the outcome that collects them.
 * @param {unknown} payload @param {types.ContextOptions} options
 */
function attempt(payload, { secrets = {}, ...inputs }) {
  const values = new Map(Object.entries(secrets).map(([name, value]) => [name, Buffer.from(value)]));
  const masker = new Masker(values.values(), undefined);
  const outcome = new Outcome(masker, 0);
  /** @type {types.Records} */
  const records = { logs: [], emitted: [], enqueued: [], lastProgress: undefined };
  const output = {
    write: (/** @type {string} */ text) => records.logs.push(...masker.text(text).slice(0, -1).split("\n")),
    progress: (/** @type {number} */ percent, message = "") => (context.lastProgress = { percent, message }),
    touch() {},
  };
  const methods = makeContext(values, /** @type {any} */ (output), outcome);
  const { attempt: number = 1, maxAttempts = 4 } = inputs;
  /** @type {types.TestContext} */
  const context = {
    ...{ execution: idOf(1), job: "test", token: "1", host: "localhost", labels: {}, config: {}, event: undefined },
    ...{ parent: null, run: null, workspace: null, step: null, item: undefined, outcome: null, children: [] },
    ...{ results: {}, lastError: "", startedBy: null, startedByName: null, traceparent: "" },
    ...{ attempt: number, maxAttempts, isLastAttempt: number >= maxAttempts, signal: new AbortController().signal },
    ...{ due: new Date(), deadline: new Date(Date.now() + 300_000) },
    dueDate: (inputs.due ?? new Date()).toISOString().slice(0, 10),
    payload: inputs.event ? inputs.event.payload : payload,
    ...inputs,
    ...methods,
    ...records,
    emit(name, value, options) {
      methods.emit(name, value, options);
      const draft = encode("EventDraft", { ...options, name, payload: value });
      records.emitted.push(published(decode("EventDraft", draft, true)));
    },
    enqueue(job, value, options) {
      methods.enqueue(job, value, options);
      const request = encode("EnqueueRequest", { ...options, job, payload: value });
      records.enqueued.push(enqueued(decode("EnqueueRequest", request, true)));
    },
    get retryRequest() {
      return outcome.next;
    },
  };
  return { context, outcome };
}

/** @type {typeof types.context} */
const context = (payload = /** @type {any} */ ({}), options = {}) => attempt(payload, options).context;

module.exports = { attempt, context, delivery, enqueued, event, published };
