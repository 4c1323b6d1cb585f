"use strict";
// The methods of the client that create and update jobs and consumers. index.d.ts describes them.
/** @import * as api from "../api" */
/** @import { ApplyJobsOptions, ConsumerOptions } from ".." */
/** @import { Declaration, Jobs } from "../jobs" */
/** @import { CarillonError } from "./errors" */
const declared = require("./declared");

/** How often a consumer is read again because somebody has changed it in the meantime. */
const MAX_CONFLICTS = 20;

/**
 * @typedef {<M extends keyof api.Methods>(method: M, request: api.Methods[M][0]) => Promise<api.Methods[M][1]>} Call
 * The calls of one definition. In the response of `read`, JSON and times stay bytes, to be sent back unchanged.
 * @typedef {{ call: Call, read: Call, warn: (text: string) => void }} Cluster
 */

/** @param {string[]} codes @returns {(error: CarillonError) => undefined} */
const ignore = (...codes) => (error) => {
  if (!codes.includes(error.code)) throw error;
};

/** @param {Cluster} cluster @param {string} name */
async function findJob({ read }, name) {
  const job = await read("GetJob", { job: name }).catch(ignore("NOT_FOUND"));
  return job?.name === name ? job : undefined; // The name may look like another job's ID.
}

/** @param {Cluster} cluster @param {string} job */
async function schedulesOf({ read }, job) {
  const found = [];
  let pageToken = "";
  do {
    // A deleted job that only remains for its unfinished executions has no schedules.
    const page = await read("ListSchedules", { job, pageSize: 1000, pageToken }).catch(ignore("NOT_FOUND"));
    found.push(...(page?.schedules ?? []));
    pageToken = page?.nextPageToken ?? "";
  } while (pageToken);
  return found;
}

/** @param {Cluster} cluster @param {api.ApplyJobsResponse_Item} item */
function warnOfLostEdit({ warn }, { job, after }) {
  const advice = `compare its versions ${Number(after?.version) - 1} and ${after?.version}`;
  warn(`job '${job}' was edited while it was being applied, and the edit may be lost: ${advice}`);
}

/** @param {Cluster} cluster @param {string} name @param {api.JobInput & { replace?: boolean }} options */
async function applyJob(cluster, name, { replace, ...options }) {
  const wanted = declared.definition(name, options);
  let found = await findJob(cluster, wanted.name);
  let version = found?.version;
  // Release 0.5.0 takes no expected version, so an edit that came after the read is merged in afterwards.
  for (let isRepair = false; ; isRepair = true) {
    const jobs = [declared.mergedJob(wanted, found, cluster.warn, replace)];
    const [item] = (await cluster.call("ApplyJobs", { jobs })).items;
    const job = /** @type {api.Job} */ (item.after);
    job.warnings.forEach(cluster.warn);
    const hasOverwritten = !replace && item.change === "UPDATED" && item.before?.version !== version;
    if (hasOverwritten && isRepair) warnOfLostEdit(cluster, item);
    if (!hasOverwritten || isRepair) return declared.withoutRecord(job);
    [found, version] = [item.before, job.version];
  }
}

/** @param {Cluster} cluster @param {string} name @param {api.JobInput} options */
async function ensureJob({ call, warn }, name, options) {
  const job = declared.mergedJob(declared.definition(name, options), undefined, warn);
  const created = await call("CreateJob", { job }).catch(ignore("ALREADY_EXISTS"));
  return declared.withoutRecord(created ?? (await call("GetJob", { job: name })));
}

/** @param {Cluster} cluster @param {Declaration} one @param {{ job?: api.Job, schedules: api.Schedule[] }} found */
function unit({ warn }, one, { job, schedules }) {
  // These two fields only repeat the schedule named `default`.
  const found = job?.schedule ? { ...job, schedule: "", zone: "" } : job;
  return {
    job: declared.mergedJob(one.job, found, warn),
    schedules: declared.mergedSchedules(one.schedules, schedules, found, warn),
  };
}

/** @param {api.ApplyJobsResponse_Item} item @param {number} readVersion */
const hasOverwritten = ({ change, after }, readVersion) =>
  change === "UPDATED" && Number(after?.version) > readVersion + 1;

/**
 * Applies a job again, merged with the version that somebody stored between the read and the write.
 * @param {Cluster} cluster @param {string} owner @param {Declaration} one @param {api.ApplyJobsResponse_Item} item
 * @returns {Promise<boolean>} Whether the edit is in effect again.
 */
async function restoreEdit(cluster, owner, one, item) {
  const version = Number(item.after?.version);
  const edit = await cluster.read("GetJobVersion", { job: item.job, version: version - 1 });
  if (!edit.schedulesRecorded) return false;
  const { job, schedules } = unit(cluster, one, declared.asRead(edit));
  const [again] = (await cluster.call("ApplyJobs", { owner, withSchedules: true, jobs: [job], schedules })).items;
  item.after = again.after;
  return !hasOverwritten(again, version);
}

/**
 * Names the job of a rejected field, and says what to do.
 * @param {any} error @param {api.ApplyJobsRequestInput} request
 */
function explain(error, { jobs = [], schedules = [] }) {
  const [place, list, index] = /^(jobs|schedules)\[(\d+)\]/.exec(error.field) ?? [];
  if (place) {
    const [job, schedule] = [jobs[Number(index)], schedules[Number(index)]];
    const subject = list === "jobs" ? `job ${job.name}` : `schedule ${schedule.job}/${schedule.name}`;
    const start = error.message.startsWith(`${place}.`) ? place.length + 1 : 0;
    error.message = `${subject}: ${error.message.slice(start)}`;
  } else if (error.code === "UNIMPLEMENTED") {
    error.message += " (applyJobs requires release 0.5.0 or later on all nodes)";
  }
  if (error.reason === "JOB_HAS_LIVE_EXECUTIONS") {
    error.message =
      `${error.message.split(": choose")[0]}, which may have no handler after this deploy: keep the job until that ` +
      "work has ended, rename it first with 'clusterctl job rename', or pass orphan: true to delete it anyway";
  }
  return error;
}

/** @param {Cluster} cluster @param {Jobs<any>} jobs @param {ApplyJobsOptions} options */
async function applyJobs(cluster, jobs, { prune = true, dryRun = false, orphan = false }) {
  if (typeof jobs?.owner !== "string") throw new TypeError('applyJobs takes a set of jobs: use new Jobs("NAME")');
  if (typeof orphan !== "boolean") throw new TypeError("invalid orphan: use true or false");
  const [all, { owner }] = [[...jobs], jobs];
  if (all.length === 0) {
    throw new Error(`'${owner}' declares no jobs: import the modules that declare them before applying`);
  }
  const [versions, units] = [/** @type {number[]} */ ([]), /** @type {ReturnType<typeof unit>[]} */ ([])];
  for (const one of all) {
    const job = await findJob(cluster, one.job.name);
    versions.push(job?.version ?? 0);
    units.push(unit(cluster, one, { job, schedules: job ? await schedulesOf(cluster, job.name) : [] }));
  }
  const content = { jobs: units.map((one) => one.job), schedules: units.flatMap((one) => one.schedules) };
  const request = { owner, prune, validateOnly: dryRun, withSchedules: true, ...content };
  const { items } = await cluster
    .call("ApplyJobs", request)
    .catch((error) => {
      // Only a cluster that asks for `orphan` gets it, because release 0.5.0 rejects the field.
      if (!orphan || error.reason !== "JOB_HAS_LIVE_EXECUTIONS") throw error;
      return cluster.call("ApplyJobs", { ...request, orphan });
    })
    .catch((error) => Promise.reject(explain(error, request)));
  for (const text of items.flatMap(({ before, after }) => [...(before?.warnings ?? []), ...(after?.warnings ?? [])])) {
    cluster.warn(text);
  }
  for (const [index, one] of dryRun ? [] : all.entries()) {
    if (!hasOverwritten(items[index], versions[index])) continue;
    // The jobs have been applied, so the call must not fail.
    const isRestored = await restoreEdit(cluster, owner, one, items[index]).catch(() => false);
    if (!isRestored) warnOfLostEdit(cluster, items[index]);
  }
  return items;
}

/**
 * @param {Cluster} cluster @param {string} name @param {string | readonly string[]} events
 * @param {ConsumerOptions} options
 */
async function applyConsumer({ call, read, warn }, name, events, { replace, ...options }) {
  const filter = typeof options.filter === "string" ? { predicate: options.filter } : options.filter;
  const wanted = declared.exact("Consumer", { ...options, name, filter: { ...filter, names: [events].flat() } });
  // The start applies only to a new consumer.
  const existing = { ...wanted, startOffset: undefined, startTime: undefined };
  for (let conflicts = 0; ; conflicts += 1) {
    const consumer = declared.merged("Consumer", wanted, undefined, warn);
    const created = await call("CreateConsumer", { consumer }).catch(ignore("ALREADY_EXISTS"));
    if (created) return declared.withoutRecord(created);
    try {
      const found = await read("GetConsumer", { consumer: name });
      const update = declared.merged("Consumer", existing, replace ? undefined : found, warn);
      const updated = await call("UpdateConsumer", { consumer: update, expectedVersion: found.version });
      // Without a record, an option that has left the code looks like one that an operator has added.
      const kept = replace || declared.hasRecord(found) ? "" : declared.keptSettings(wanted, updated).join(", ");
      const advice = "to remove them, call applyConsumer once with replace: true";
      if (kept) warn(`consumer '${name}' keeps options that the code does not set (${kept}): ${advice}`);
      return declared.withoutRecord(updated);
    } catch (error) {
      const { code } = /** @type {CarillonError} */ (error);
      if (conflicts === MAX_CONFLICTS || (code !== "ABORTED" && code !== "NOT_FOUND")) throw error;
    }
  }
}

module.exports = { applyConsumer, applyJob, applyJobs, ensureJob };
