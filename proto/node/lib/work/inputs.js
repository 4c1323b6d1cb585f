"use strict";
// Turns a lease into the values of a handler's context.
/** @import * as api from "../../api" */
/** @import { Child, Context, Event } from "../.." */
/** @import { Caller } from "../cluster/caller" */
/** @import { Start } from "../types" */
const { contentOf } = require("../json");

const MAX_CHILDREN_BYTES = 64 << 20;

/** @param {Start} start @param {Caller} caller @param {AbortSignal} signal */
async function fetchSecrets({ session, lease: { execution, token, secrets } }, caller, signal) {
  const request = { session, execution, token, names: [...new Set(secrets.map((one) => one.name))] };
  const values = secrets.length > 0 ? (await caller.call("ResolveSecrets", request, { signal })).values : [];
  return new Map(values.map(({ name, value }) => [name, Buffer.from(value)]));
}

/** @param {Start} start @param {Caller} caller @param {AbortSignal} signal */
async function fetchChildren({ session, lease }, caller, signal) {
  const request = { session, execution: lease.execution, token: lease.token, pageToken: lease.childrenPageToken };
  const children = [...lease.children];
  for (let size = 0; request.pageToken; ) {
    const page = await caller.call("ListChildResults", request, { signal, isRaw: true });
    children.push(...page.children);
    request.pageToken = page.nextPageToken;
    for (const child of page.children) size += child.resultBytes;
    if (size > MAX_CHILDREN_BYTES) {
      throw new Error("the results of the steps or children exceed 64 MiB: return references to large data instead");
    }
  }
  return children.map(({ execution, job, step, host, itemNumber, state, error, exitCode, ...content }) => {
    const result = contentOf(content.result, content.contentType, null);
    return /** @type {Child} */ ({ execution, job, step, host, itemNumber, state, error, exitCode, result });
  });
}

/** @param {Start} start @param {Caller} caller @param {AbortSignal} signal */
async function readInputs(start, caller, signal) {
  const { lease } = start;
  const payload = contentOf(lease.payload, lease.contentType, {});
  const event = eventOf(lease, payload);
  const children = await fetchChildren(start, caller, signal);
  return {
    payload: event ? event.payload : payload,
    config: contentOf(lease.config, "", {}),
    event,
    execution: lease.execution,
    job: lease.job,
    labels: lease.labels,
    parent: lease.parent || null,
    run: lease.run || null,
    workspace: null,
    step: lease.step || null,
    item: contentOf(lease.item),
    outcome: /** @type {Context["outcome"]} */ (lease.runOutcome === "STATE_UNSPECIFIED" ? null : lease.runOutcome),
    children,
    results: mapGroups(children, "step", (entries) =>
      entries.some((entry) => entry.host) ? mapGroups(entries, "host", resultOf) : resultOf(entries),
    ),
    attempt: lease.attempt,
    maxAttempts: lease.maxAttempts,
    isLastAttempt: lease.attempt - lease.uncountedAttempts >= lease.maxAttempts,
    lastError: lease.lastError,
    startedBy: lease.startedBy || null,
    startedByName: lease.startedByName || null,
    traceparent: lease.trace?.traceparent ?? "",
    token: lease.token,
    due: /** @type {Date} */ (lease.due?.dueTime),
    dueDate: new Date(Number(lease.due?.dueTime ?? 0) + 1e3 * (lease.due?.utcOffset ?? 0)).toISOString().slice(0, 10),
    deadline: /** @type {Date} */ (lease.deadlineTime),
  };
}

/** @param {api.Lease} lease @param {any} envelope @returns {Event | undefined} */
function eventOf(lease, envelope) {
  // The execution records its event, but a requeue may have replaced the payload.
  const isEnvelope = ["event", "id", "offset", "time", "source"].every((key) => envelope?.[key] !== undefined);
  if (!isEnvelope || !lease.event || !["EVENT", "REQUEUE"].includes(lease.origin)) return undefined;
  const { event: name, id, offset, time, source, key = "", count = 1, replayed = false, headers = {} } = envelope;
  const base64 = envelope.payload_base64;
  const payload = base64 === undefined ? (envelope.payload ?? {}) : Buffer.from(base64, "base64");
  return { name, id, offset, time: new Date(time), source, key, count, replayed, headers, payload };
}

/**
 * Groups the entries by a member, and converts each group. Entries in which it is empty are omitted.
 * @param {Child[]} entries @param {"step" | "host"} member @param {(group: Child[]) => unknown} convert
 */
function mapGroups(entries, member, convert) {
  // The object has no prototype, because a step or a host may have any name.
  const groups = Object.create(null);
  for (const entry of entries) if (entry[member]) (groups[entry[member]] ??= []).push(entry);
  for (const name of Object.keys(groups)) groups[name] = convert(groups[name]);
  return groups;
}

/** Returns the result of one step on one host, which is a list if it ran for items. @param {Child[]} entries */
function resultOf(entries) {
  const list = [];
  for (const { itemNumber, result } of entries) if (itemNumber) list[itemNumber - 1] = result;
  return list.length > 0 ? Array.from(list, (result) => result ?? null) : entries[0].result;
}

module.exports = { fetchSecrets, readInputs };
