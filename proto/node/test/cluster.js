"use strict";
// Tests/InteropTests/library/test_node.py starts the cluster for these tests.
const assert = require("node:assert/strict");
const { EventEmitter, once } = require("node:events");
const { test } = require("node:test");
const { Client, ConsumerRunner, ExecutionFailed, Reject, Worker } = require("carillon");

const client = new Client();
const run = async (job, payload) => client.result(await client.enqueue(job, payload));
const ended = async (id) => client.execution((await client.wait(id)).id, { logs: true });

function start(t, service) {
  const running = service.run();
  t.after(() => service.stop(0).then(() => running));
  return service;
}

async function work(t, handlers, options) {
  for (const name of Object.keys(handlers)) await client.applyJob(name, { retries: 0, ...options });
  return start(t, new Worker({ handlers }));
}

test("a value arrives exactly, or its execution fails without a retry", async (t) => {
  const circle = [];
  circle.push(circle);
  const worker = await work(t, { echo: ({ payload }) => payload, lossy: () => ({ a: circle }) }, { retries: 2 });
  for (const value of [{ id: 2n ** 64n + 1n, list: [1e21, -0, "🎉\0"] }, null, "", Buffer.from([255]), Buffer.of()]) {
    assert.deepEqual(await run("echo", value), value);
  }
  await assert.rejects(client.enqueue("echo", [NaN]), /the payload is not JSON serializable: \/0 is NaN/);
  const [[failure], error] = await Promise.all([once(worker, "failed"), run("lossy").catch((error) => error)]);
  assert(error instanceof ExecutionFailed);
  assert.match(error.message, /\/a\/0 is a circular reference/);
  assert.deepEqual([error.execution.attempts.length, failure.reason], [1, "HANDLER_OUTPUT"]);
});

test("executions can be deduplicated, listed, awaited and cancelled", async () => {
  await client.ensureJob("idle", { priority: 2 });
  assert.equal((await client.ensureJob("idle", { priority: 3 })).priority, 2);
  const id = await client.enqueue("idle", { a: 1, b: 2 }, { idempotencyKey: "k", dedupKey: 1 });
  assert.equal(await client.enqueue("idle", { b: 2, a: 1 }, { dedupKey: 1, idempotencyKey: "k" }), id);
  assert.equal((await client.submit("idle", {}, { dedupKey: 1 })).created, false);
  const burst = await Promise.all(Array.from({ length: 300 }, (_, n) => client.enqueue("idle", n)));
  const [ids, listed] = [[id, ...burst, ...(await client.enqueueMany("idle", [1, 2]))], []];
  for await (const one of client.executions({ job: "idle", pageSize: 200 })) listed.push(one.id);
  assert.deepEqual(listed.sort(), ids.sort());
  await assert.rejects(client.wait(id, { timeout: "50ms" }), { reason: "WAIT_TIMEOUT" });
  await assert.rejects(client.wait(id, { signal: AbortSignal.timeout(50) }), { name: "TimeoutError" });
  await client.cancel(id);
  await assert.rejects(client.result(id), /CANCELLED/);
});

test("applyJob resets what has left the code, and keeps what an operator has added", async () => {
  const options = { retries: 0, schedule: "0 0 29 2 *", config: { id: 2n ** 60n }, labels: { "a/b": "c" } };
  const { version } = await client.applyJob("kept", options);
  assert.equal((await client.applyJob("kept", options)).version, version);
  await client.call("UpdateJob", { job: { name: "kept", concurrency: 2 }, updateMask: { paths: ["concurrency"] } });
  const { retry, schedule, config, labels, concurrency } = await client.applyJob("kept", { timeout: "1h" });
  assert.deepEqual([retry.retries, schedule, config, labels, concurrency.limit], [3, "", undefined, {}, 2]);
  assert(!(await client.applyJob("kept", { replace: true })).concurrency?.limit);
});

test("a secret reaches the handler, but no log, progress, result or follow-up", async (t) => {
  async function secretive({ secret, log, progress, enqueue }) {
    const value = secret("node-key");
    for (const character of value) process.stdout.write(character);
    await new Promise(setImmediate);
    console.log("!", { value });
    log.warn("password=%s", "hunter2");
    progress(50, value);
    assert.throws(() => enqueue("secretive", { value }), /contains a secret/);
    return [value, value.length];
  }
  const emitting = ({ secret, emit }) => emit("a", { value: secret("node-key") });
  await work(t, { secretive, emitting }, { secrets: ["node-key"], retries: 1 });
  const execution = await ended(await client.enqueue("secretive"));
  assert.deepEqual([execution.result, execution.logs], [undefined, "***! { value: '***' }\npassword=***\n"]);
  for (const failed of [execution, await ended(await client.enqueue("emitting"))]) {
    assert.match(failed.error, /contains the value of one of the job's secrets/);
    assert.equal(failed.attempts.length, 1);
    assert.doesNotMatch(JSON.stringify(failed), /sesame/);
  }
});

test("a long log keeps its beginning and its end, unless overflow fails the attempt", async (t) => {
  const chatty = ({ log }) => Array.from({ length: 3000 }, (_, n) => log(`line ${n}`)).length;
  await work(t, { chatty }, { logs: { limitBytes: 8192 } });
  assert.match((await ended(await client.enqueue("chatty"))).logs, /^line 0\n.*were omitted.*line 2999\n$/s);
  await client.applyJob("chatty", { retries: 0, logs: { limitBytes: 8192, overflow: "FAIL" } });
  await assert.rejects(run("chatty"), /output limit/);
});

test("a hook loses neither the handler's result nor its error", async (t) => {
  const hooks = {
    awaits: async (next) => void (await next()),
    catches: (next) => next().catch(() => {}),
    forgets: (next) => void next(),
    delays: (next) => void setImmediate(next),
    retries: (next) => next().catch(next),
  };
  const hooked = async ({ payload }) => (payload.failures-- > 0 ? assert.fail("declined") : 7);
  (await work(t, { hooked })).around(({ payload }, next) => hooks[payload.hook](next));
  for (const hook of Object.keys(hooks)) {
    assert.equal(await run("hooked", { hook, failures: hook === "retries" ? 1 : 0 }), 7);
    await assert.rejects(run("hooked", { hook, failures: 2 }), /declined/);
  }
});

test("a generator is not a valid handler", () => {
  assert.throws(() => new ConsumerRunner({ handlers: { *audit() {} } }), /is a generator/);
});

test("a forwarded signal does not end the drain, and work that finishes after the drain counts", async (t) => {
  const events = new EventEmitter();
  const unaware = () => events.emit("start") && once(events, "abort");
  const aware = ({ signal }) => events.emit("start") && once(signal, "abort").then(() => events.emit("abort"));
  const worker = await work(t, { unaware, aware }, { timeouts: { killGrace: 60 } });
  const ids = [];
  for (const job of ["unaware", "aware"]) {
    const started = once(events, "start");
    ids.push(await client.enqueue(job));
    await started;
  }
  const stop = t.mock.method(worker, "stop");
  ["SIGTERM", "SIGTERM", "SIGINT"].forEach(process.listeners("SIGTERM").at(-1));
  assert.deepEqual(stop.mock.calls.map((call) => call.arguments[0]), [undefined, undefined, 0]);
  await worker.stop();
  const ends = await Promise.all(ids.map((id) => client.execution(id)));
  assert.deepEqual(ends.map((one) => one.attempts[0].outcome), ["COMPLETED", "INTERRUPTED"]);
});

test("a hook sees an error if the handler's result is discarded", async (t) => {
  const late = ({ execution, signal }) => Promise.all([once(signal, "abort"), client.cancel(execution)]);
  const worker = await work(t, { late });
  const end = new Promise((resolve) => worker.around((_, next) => next().then(resolve, resolve)));
  await client.enqueue("late");
  assert.equal((await end).name, "AbortError");
});

test("a job can have the maximum number of labels", async () => {
  const labels = Object.fromEntries(Array.from({ length: 64 }, (_, index) => [`label-${index}`, "x"]));
  await client.applyJob("labelled", { labels, schedule: "@yearly" });
  const job = await client.applyJob("labelled", { labels });
  assert.deepEqual([{ ...job.labels }, job.schedule], [labels, ""]);
});

test("applyJob keeps an edit between its read and its write", async (t) => {
  const warnings = [];
  const client = new Client({ onWarning: (text) => warnings.push(text) });
  await client.applyJob("raced", { retries: 1 });
  const [call, limits] = [client.call.bind(client), [2]];
  t.mock.method(client, "call", async (method, ...rest) => {
    const concurrency = method === "ApplyJobs" && limits.shift();
    const edit = { job: { name: "raced", concurrency }, updateMask: { paths: ["concurrency"] } };
    if (concurrency) await call("UpdateJob", edit);
    return call(method, ...rest);
  });
  const job = await client.applyJob("raced", { retries: 2 });
  assert.deepEqual([job.retry.retries, job.concurrency?.limit], [2, 2]);
  limits.push(3, 4);
  const again = await client.applyJob("raced", { retries: 1 });
  assert.deepEqual([again.retry.retries, again.concurrency?.limit, warnings], [1, 4, []]);
});

test("applyJob removes an option that ensureJob has set", async () => {
  assert.deepEqual({ ...(await client.ensureJob("ensured", { schedule: "@yearly" })).labels }, {});
  assert.equal((await client.applyJob("ensured")).schedule, "");
});

test("a step gets the results that it needs, inside the worker's hooks", async (t) => {
  let seen;
  const worker = await work(t, { first: () => 20, second: (context) => void (seen = context) });
  worker.around(async (_, next) => ((await next()) ?? 0) + 1).around(async (_, next) => ((await next()) ?? 0) * 2);
  const steps = [{ name: "a", job: "first" }, { name: "b", job: "second", needs: ["a"] }];
  await client.applyJob("both", { steps });
  const { id } = await client.wait(await client.enqueue("both"));
  assert.deepEqual([seen.results.a, seen.step, seen.parent, seen.outcome], [41, "b", id, null]);
  assert(seen.due < seen.deadline);
  assert.throws(() => seen.emit("too.late"), /the attempt has ended/);
});

test("a handler that returns after its timeout does not complete", async (t) => {
  const overdue = ({ signal }) => signal.aborted || once(signal, "abort");
  await work(t, { overdue }, { timeout: 1 });
  const { attempts } = await client.wait(await client.enqueue("overdue"));
  assert.equal(attempts.at(-1).outcome, "TIMEOUT");
});

test("cancellation aborts the signal", async (t) => {
  const waiting = ({ execution, signal }) => Promise.all([once(signal, "abort"), client.cancel(execution)]);
  await work(t, { waiting }, { timeouts: { killGrace: "10m" } });
  await assert.rejects(run("waiting"), /CANCELLED/);
});

test("a runner acknowledges, rejects, and hands back what a stop interrupts", async (t) => {
  await client.applyConsumer("orders", "other.*", { mode: "STRICT" });
  await client.applyConsumer("orders", "order.*", { mode: "STRICT" });
  for (const payload of ["again", "never", "last"]) await client.publish("order.paid", payload);
  const [seen, events] = [[], new EventEmitter()];
  async function orders({ event: { payload }, count, signal }) {
    seen.push(`${payload} ${count}`);
    if (payload === "again" && count === 1) throw new Reject("\ud83c", { delay: "10ms" });
    if (payload === "never") throw new Reject("no", { final: true });
    if (payload !== "last") return;
    events.emit("last");
    await once(events, "nothing", { signal });
  }
  for (let round = 0; round < 2; round += 1) {
    const runner = start(t, new ConsumerRunner({ handlers: { orders }, onWarning() {} }));
    await once(events, "last");
    await runner.stop(0);
  }
  assert.deepEqual(seen, ["again 1", "again 2", "never 1", "last 1", "last 1"]);
  assert.equal((await client.call("GetConsumer", { consumer: "orders" })).deadLetters, 1);
  await assert.rejects(new ConsumerRunner({ handlers: { missing() {} } }).run(), { code: "NOT_FOUND" });
});

test("a runner acknowledges finished work, but neither an early return nor a generator", async () => {
  for (const [name, acknowledged, handler] of [
    ["finished", 1, () => new Promise((resolve) => setTimeout(resolve, 300))],
    ["early", 0, ({ signal }) => once(signal, "abort")],
    ["wrapped", 0, () => (function* () {})()],
  ]) {
    await client.applyConsumer(name, name);
    await client.publish(name);
    const runner = new ConsumerRunner({ onWarning() {} });
    await runner.handler(name, (delivery) => runner.stop(0) && handler(delivery)).run();
    assert.equal((await client.call("GetConsumer", { consumer: name })).acknowledged, acknowledged, name);
  }
});

test("a handler that blocks the event loop loses neither its lease nor a delivery", async (t) => {
  const [counts, events] = [[], new EventEmitter()];
  // This is longer than the session's time to live, which is 10 seconds.
  await work(t, { blocking: () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 12_000) });
  await client.applyConsumer("slow", "slow.*", { acknowledgeTimeout: 9 });
  await client.publish("slow.event");
  async function slow({ count }) {
    counts.push(count);
    events.emit("ended", await ended(await client.enqueue("blocking")));
  }
  const runner = start(t, new ConsumerRunner({ handlers: { slow }, concurrency: 2 }));
  const [{ attempts }] = await once(events, "ended");
  await runner.stop();
  const { redeliveries, acknowledged } = await client.call("GetConsumer", { consumer: "slow" });
  assert.deepEqual(attempts.map((one) => one.outcome), ["COMPLETED"]);
  assert.deepEqual([counts, redeliveries, acknowledged], [[1], 0, 1]);
});
