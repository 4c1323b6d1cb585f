"use strict";
// The methods of the client that create and update jobs and consumers. index.d.ts describes them.
/** @import * as api from "../api" */
/** @import { ApplyJobsOptions, ConsumerOptions } from ".." */
/** @import { Jobs } from "../jobs" */
/** @import { CarillonError } from "./errors" */
const declared = require("./declared");

/** How often a job or a consumer is read again because somebody has changed it in the meantime. */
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

/**
 * Starts again if somebody has changed a job between the read and the write.
 * @template T @param {() => Promise<T>} readAndWrite
 */
async function untilStored(readAndWrite) {
  for (let conflicts = 0; conflicts < MAX_CONFLICTS; conflicts += 1) {
    const response = await readAndWrite().catch(ignore("ABORTED"));
    if (response) return response;
  }
  return readAndWrite();
}

/** @param {Cluster} cluster @param {string} name @param {api.JobInput & { replace?: boolean }} options */
async function applyJob(cluster, name, { replace, ...options }) {
  const wanted = declared.definition(name, options);
  const { items } = await untilStored(async () => {
    const found = replace ? undefined : await findJob(cluster, wanted.name);
    const jobs = [declared.merged("Job", wanted, found, cluster.warn)];
    return cluster.call("ApplyJobs", { jobs, expectedVersions: replace ? [] : [found?.version ?? 0] });
  });
  const job = /** @type {api.Job} */ (items[0].after);
  job.warnings.forEach(cluster.warn);
  return declared.withoutRecord(job);
}

/** @param {Cluster} cluster @param {string} name @param {api.JobInput} options */
async function ensureJob({ call, warn }, name, options) {
  const job = declared.merged("Job", declared.definition(name, options), undefined, warn);
  const created = await call("CreateJob", { job }).catch(ignore("ALREADY_EXISTS"));
  return declared.withoutRecord(created ?? (await call("GetJob", { job: name })));
}

/** Returns the declared jobs with what operators have added. @param {Cluster} cluster @param {Jobs<any>} all */
async function mergedSet(cluster, all) {
  /** @type {{ jobs: api.JobInput[], schedules: api.ScheduleInput[], expectedVersions: number[] }} */
  const set = { jobs: [], schedules: [], expectedVersions: [] };
  for (const one of all) {
    const job = await findJob(cluster, one.job.name);
    const schedules = job ? await schedulesOf(cluster, job.name) : [];
    // These two fields only repeat the schedule named `default`.
    const found = job?.schedule ? { ...job, schedule: "", zone: "" } : job;
    set.jobs.push(declared.merged("Job", one.job, found, cluster.warn));
    set.schedules.push(...declared.mergedSchedules(one.schedules, schedules, found, cluster.warn));
    set.expectedVersions.push(job?.version ?? 0);
  }
  return set;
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
  const { owner } = jobs;
  if ([...jobs].length === 0) {
    throw new Error(`'${owner}' declares no jobs: import the modules that declare them before applying`);
  }
  const { items } = await untilStored(async () => {
    const set = await mergedSet(cluster, jobs);
    const request = { owner, prune, orphan, validateOnly: dryRun, withSchedules: true, ...set };
    return cluster.call("ApplyJobs", request).catch((error) => Promise.reject(explain(error, request)));
  });
  for (const text of items.flatMap(({ before, after }) => [...(before?.warnings ?? []), ...(after?.warnings ?? [])])) {
    cluster.warn(text);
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
