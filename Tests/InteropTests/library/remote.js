"use strict";
// Performs the operations of both_libraries.py with the Node.js package: a line of JSON in, and a line out.
const { execFileSync } = require("node:child_process");
const { createInterface } = require("node:readline");
const { setTimeout: sleep } = require("node:timers/promises");
const { createRequire } = require("node:module");

const load = createRequire(`${process.argv[2]}/index.js`);
const [{ Client, Jobs, Worker }, testing] = [load("carillon"), load("carillon/testing")];

/** The keys inside these options are the user's own. */
const DATA = ["labels", "payload", "config", "environment"];
let [client, jobs, script, handled] = [];
let [warnings, edits] = [[], []];

function camelCased(value) {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(camelCased);
  const entries = Object.entries(value).map(([key, one]) => [
    key.replace(/_(.)/g, (_, letter) => letter.toUpperCase()),
    DATA.includes(key) ? one : camelCased(one),
  ]);
  return Object.fromEntries(entries);
}

async function handler(context) {
  const { inside = [], follow_ups: followUps = [], snooze } = script;
  script = {};
  handled.push([context.payload, context.config]);
  for (const [payload, options] of inside) {
    handled.push((await operations.submit(context.job, payload, options)).disposition);
  }
  for (const [payload, options] of followUps) context.enqueue(context.job, payload, camelCased(options));
  if (snooze) context.snooze("1h");
}

function declare(owner, definitions, edition) {
  jobs = new Jobs(owner, { edition: edition ?? undefined });
  for (const [name, options] of Object.entries(definitions)) jobs.job(name, camelCased(options), handler);
  return jobs;
}

const operations = {
  connect(endpoints) {
    client = new Client({ endpoints, onWarning: (text) => warnings.push(text) });
    const call = client.call.bind(client);
    client.call = (method, ...rest) => {
      const commands = ["ApplyJobs", "UpdateConsumer"].includes(method) && edits.shift();
      for (const [program, ...words] of commands || []) execFileSync(program, words, { stdio: "pipe" });
      return call(method, ...rest);
    };
  },
  fake(owner, definitions) {
    client = new testing.Client(declare(owner, definitions));
  },
  interfere: (commands) => void (edits = commands),
  warnings: () => warnings.splice(0),
  async apply_jobs(owner, definitions, { edition, ...options }) {
    const items = await client.applyJobs(declare(owner, definitions, edition), camelCased(options));
    return Object.fromEntries(items.map((one) => [one.job, one.change]));
  },
  apply_job: async (name, options) => (await client.applyJob(name, camelCased(options))).labels,
  apply_consumer: async (name, events, options) => (await client.applyConsumer(name, events, camelCased(options))).labels,
  async submit(job, payload, options) {
    const { execution, disposition } = await client.submit(job, payload, camelCased(options));
    return { execution, disposition };
  },
  enqueue_many: (job, payloads, options) => client.enqueueMany(job, payloads, camelCased(options)),
  publish: async (name, options) => void (await client.publish(name, 1, camelCased(options))),
  cancel: async (execution) => void (await client.cancel(execution)),
  payload: async (execution) => (await client.execution(execution)).payload,
  async work(job, actions) {
    [script, handled] = [actions, []];
    if (client.runPending) return client.runPending().then(() => handled);
    const worker = new Worker({ concurrency: 1, handleSignals: false }).include(jobs);
    const running = worker.run();
    const isBusy = async () => {
      const { executions } = await client.call("ListExecutions", { job });
      return executions.some(({ state }) => state === "PENDING" || state === "RUNNING");
    };
    for (const end = Date.now() + 30_000; Date.now() < end && (await isBusy()); ) await sleep(20);
    await Promise.all([worker.stop(), running]);
    return handled;
  },
};

async function main() {
  for await (const line of createInterface({ input: process.stdin })) {
    const [name, ...values] = JSON.parse(line);
    try {
      console.log(JSON.stringify({ value: (await operations[name](...values)) ?? null }));
    } catch ({ code = "", reason = "", field = "", message }) {
      console.log(JSON.stringify({ error: [code, reason, field, message] }));
    }
  }
}

main();
