// A program written for the Node.js package of 0.6.0. CARILLON_ENDPOINTS names a fresh node.
//
// usage: node node.mjs LABEL     `carillon` must be in node_modules; LABEL begins the name of each check
import assert from "node:assert/strict";
import { once } from "node:events";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { CarillonError, Client, ConsumerRunner, ExecutionFailed, Jobs, Reject, Worker } from "carillon";
import * as testing from "carillon/testing";

const timeout = 120;
const client = new Client({ callTimeout: timeout });
const result = (id) => client.result(id, { timeout });

async function check(name, body) {
  try {
    await body();
    console.log(`ok      ${process.argv[2]}: ${name}`);
  } catch (error) {
    process.exitCode = 1;
    console.log(`BROKEN  ${process.argv[2]}: ${name}: ${String(error).replace(/\s+/g, " ").slice(0, 400)}`);
  }
}

async function until(what, condition) {
  const deadline = performance.now() + timeout * 1000;
  while (!(await condition())) {
    assert(performance.now() < deadline, `${what}: not within ${timeout} s`);
    await sleep(50);
  }
}

async function collect(iterable) {
  const items = [];
  for await (const item of iterable) items.push(item);
  return items;
}

const [wrapped, failures, waiting, interrupted] = [[], [], [], []];
const worker = new Worker({
  name: "kit",
  queues: ["node"],
  concurrency: 4,
  drainTime: 1,
  handleSignals: false,
  handlers: {
    double(context) {
      console.log("printed");
      context.log("logged");
      context.progress(50, "half");
      context.emit("doubled", { n: context.payload.n }, { key: "k" });
      context.enqueue("echo", "follow-up");
      const { attempt, job, execution, labels } = context;
      return { twice: context.payload.n * 2, attempt, job, execution, labels };
    },
    echo: async ({ payload }) => payload,
    flaky(context) {
      if (context.payload.final) context.noRetry();
      if (context.attempt === 1) throw new Error("no such rack");
      return [context.attempt, context.isLastAttempt, context.lastError.includes("no such rack")];
    },
  },
});
worker.handler("wait", async ({ execution, signal }) => {
  waiting.push(execution);
  await once(signal, "abort");
  interrupted.push(execution);
  signal.throwIfAborted();
});
worker.around((context, next) => {
  wrapped.push(context.execution);
  return next();
});
worker.on("failed", (failure) => failures.push(failure));
const running = worker.run();

await check("a handler runs, logs, emits and enqueues a follow-up", async () => {
  for (const job of ["double", "echo", "wait"]) await client.ensureJob(job, { queue: "node" });
  const options = { idempotencyKey: "once", labels: { a: "b" } };
  const id = await client.enqueue("double", { n: 21 }, options);
  assert.equal(await client.enqueue("double", { n: 21 }, options), id);
  const { labels, ...rest } = await result(id);
  assert.deepEqual([rest, labels.a], [{ twice: 42, attempt: 1, job: "double", execution: id }, "b"]);
  assert(wrapped.includes(id), "the hook did not run");
  const { lines } = await client.call("ListLogs", { execution: id, attempt: 1 });
  assert.deepEqual(lines.map((line) => line.text), ["printed", "logged"]);
  const followUps = await collect(client.executions({ filter: "job = echo" }));
  assert.deepEqual(await Promise.all(followUps.map((one) => result(one.id))), ["follow-up"]);
  const { events } = await client.call("ListEvents", { filter: "name = doubled" });
  assert.deepEqual(events.map((event) => event.key), ["k"]);
});

await check("payloads and results keep their values", async () => {
  const values = [{ text: "ü", list: [1.5, null] }, 2n ** 60n, Buffer.from([255, 0])];
  for (const value of values) assert.deepEqual(await result(await client.enqueue("echo", value)), value);
  assert.deepEqual(await Promise.all((await client.enqueueMany("echo", [1, 2, 3])).map(result)), [1, 2, 3]);
  await assert.rejects(async () => client.enqueue("echo", new Map()));
});

await check("applyJob changes a job, and keeps what an operator has added", async () => {
  const options = { queue: "node", timeout: "2m", schedule: "0 3 29 2 *", timezone: "Europe/Berlin" };
  const first = await client.applyJob("report", { ...options, retries: 1 });
  await client.call("UpdateJob", { job: { name: "report", description: "added" }, updateMask: { paths: ["description"] } });
  const job = await client.applyJob("report", { ...options, retries: 5 });
  assert.deepEqual([job.id, job.retry.retries, job.timeouts.attempt, job.zone, job.description],
    [first.id, 5, 120, "Europe/Berlin", "added"]);
  assert.equal((await client.applyJob("report", { ...options, replace: true })).description, "");
});

await check("a failed attempt is retried, unless the handler forbids it", async () => {
  await client.applyJob("flaky", { queue: "node", retry: { retries: 1, delay: 0.01 } });
  assert.deepEqual(await result(await client.enqueue("flaky", {})), [2, true, true]);
  const id = await client.enqueue("flaky", { final: true });
  const error = await result(id).catch((thrown) => thrown);
  assert(error instanceof ExecutionFailed, String(error));
  assert.deepEqual([error.execution.state, error.execution.attempt], ["FAILED", 1]);
  await until("the event 'failed'", () => failures.some((one) => one.execution === id));
  assert.match(failures.find((one) => one.execution === id).error, /no such rack/);
});

await check("duplicates are merged, and errors have their code and reason", async () => {
  const later = { dedupKey: "march", delay: "1h" };
  const [first, second] = [await client.submit("echo", 1, later), await client.submit("echo", 1, later)];
  assert.deepEqual([first.created, second.created, second.execution], [true, false, first.execution]);
  await assert.rejects(client.result(first.execution, { timeout: 0.2 }), { reason: "WAIT_TIMEOUT" });
  await assert.rejects(client.enqueue("absent"), (error) => error instanceof CarillonError && error.code === "NOT_FOUND");
});

await check("a cancellation aborts the handler's signal", async () => {
  const id = await client.enqueue("wait");
  await until("the handler starts", () => waiting.includes(id));
  await client.cancel(id);
  assert.equal((await client.wait(id, { timeout })).state, "CANCELLED");
  await until("the signal is aborted", () => interrupted.includes(id));
});

await check("ConsumerRunner acknowledges, rejects and makes dead letters", async () => {
  await client.applyConsumer("ledger", "order.*", { mode: "STRICT" });
  const seen = [];
  function ledger({ event, count }) {
    seen.push([event.key, count, event.payload.n]);
    if (event.key === "never") throw new Reject("no account", { final: true });
    if (event.key === "later" && count === 1) throw new Reject("busy", { delay: 0.1 });
  }
  for (const key of ["never", "later", "now"]) await client.publish("order.booked", { n: 7 }, { key });
  const runner = new ConsumerRunner({ handlers: { ledger }, drainTime: 1, handleSignals: false });
  const consuming = runner.run();
  const consumer = () => client.call("GetConsumer", { consumer: "ledger" });
  try {
    await until("two events are acknowledged", async () => Number((await consumer()).acknowledged) === 2);
  } finally {
    await runner.stop();
    await consuming;
  }
  assert.deepEqual(seen, [["never", 1, 7], ["later", 1, 7], ["later", 2, 7], ["now", 1, 7]]);
  assert.equal(Number((await consumer()).deadLetters), 1);
});

function declare(...names) {
  const jobs = new Jobs("reports", { edition: 2027 });
  const options = { queue: "reports", rate: "100/s", schedules: { leap: { cron: "0 3 29 2 *", payload: { days: 7 } } } };
  for (const name of names) jobs.job(name, options, ({ payload }) => `the last ${payload.days} days`);
  return jobs;
}

await check("applyJobs creates, previews and prunes declared jobs, and a burst runs them", async () => {
  const stored = async () => (await client.call("ListJobs", {})).jobs.filter((job) => job.owner === "reports");
  await client.applyJobs(declare("sales", "extra"));
  await client.applyJobs(declare("sales"), { dryRun: true });
  assert.equal((await stored()).length, 2);
  await client.applyJobs(declare("sales"));
  assert.deepEqual((await stored()).map((job) => [job.name, job.edition, job.rate.permits]), [["sales", 2027, 100]]);
  assert.equal((await client.call("GetSchedule", { schedule: "sales/leap" })).cron, "0 3 29 2 *");
  const id = await client.enqueue("sales", { days: 30 });
  await new Worker({ queues: ["reports"], handleSignals: false }).include(declare("sales")).run({ burst: true });
  assert.equal(await result(id), "the last 30 days");
});

await check("carillon/testing records calls and runs declared jobs", async () => {
  const fake = new testing.Client(declare("sales"));
  const id = await fake.enqueue("sales", { days: 30 }, { delay: "1m" });
  assert.deepEqual(fake.enqueued.map((one) => [one.job, one.payload, one.options.delay]), [["sales", { days: 30 }, 60]]);
  await fake.runPending();
  assert.equal(await fake.result(id), "the last 30 days");
  fake.failNext();
  await assert.rejects(async () => fake.enqueue("sales", { days: 1 }), { code: "UNAVAILABLE" });
  const context = testing.context({ n: 1 });
  context.log("logged");
  context.emit("doubled", context.payload);
  assert.deepEqual([context.logs, context.emitted.map((event) => event.name)], [["logged"], ["doubled"]]);
});

await check("CommonJS gets the same classes, and the worker and the client stop", async () => {
  assert.equal(createRequire(import.meta.url)("carillon").Client, Client);
  await worker.stop();
  await running;
  await client.close();
});
