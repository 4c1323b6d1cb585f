"use strict";
// When a handler has ended, and with which outcome. Tests/InteropTests/library/test_node.py starts the cluster.
const assert = require("node:assert/strict");
const { execFile } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const http = require("node:http");
const { test } = require("node:test");
const { setTimeout: sleep } = require("node:timers/promises");
const { Client, Worker } = require("carillon");
const { takesCallback } = require("../lib/callback");

const client = new Client({ onWarning() {} });
const ended = async (id) => client.execution((await client.wait(id)).id, { logs: true });
const outcomes = ({ attempts }) => attempts.map((one) => one.outcome).join(" ");
const block = (milliseconds) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);

/** Enqueues one execution for each handler, and returns their IDs by name. */
async function enqueue(names, options) {
  const ids = {};
  for (const name of names) {
    await client.applyJob(name, { retries: 0, ...options });
    ids[name] = await client.enqueue(name);
  }
  return ids;
}

/** Runs one execution of each handler in a burst, and returns the ended executions by name. */
async function burst(handlers, options, prepare = () => {}) {
  const ids = await enqueue(Object.keys(handlers), options);
  const worker = new Worker({ handlers, concurrency: 20, onWarning() {} });
  prepare(worker);
  await worker.run({ burst: true });
  for (const name of Object.keys(ids)) ids[name] = await ended(ids[name]);
  return ids;
}

const OVERRUN = { concurrency: 1, retry: { retries: 1, delay: 0.01 }, timeouts: { attempt: 1, killGrace: 0.2 } };

test("no kind of handler overlaps its retry", async () => {
  const marks = { plain: [], failing: [], noticing: [] };
  async function work({ job, attempt }) {
    marks[job].push("start");
    await sleep(attempt === 1 ? 2000 : 0);
    marks[job].push("end");
  }
  const failing = (context) => work(context).then(() => assert(context.attempt > 1));
  const handlers = { plain: work, failing, noticing: (context) => context.signal.aborted || work(context) };
  const ids = await enqueue(Object.keys(handlers), { ...OVERRUN, retries: undefined });
  const running = new Worker({ handlers, onWarning() {} }).run({ maxAttempts: 5 });
  const ends = await Promise.all(Object.values(ids).map(ended));
  await running;
  assert.deepEqual(ends.map(outcomes), ["COMPLETED", "FAILED COMPLETED", "TIMEOUT COMPLETED"]);
  assert.deepEqual(Object.values(marks).map(String), ["start,end", "start,end,start,end", "start,end,start,end"]);
});

test("a handler that blocks the event loop beyond its timeout completes, and its hook commits", async () => {
  // The signal cannot be aborted while the loop is blocked, so reading it changes nothing.
  const blocked = ({ signal }) => block(1600) ?? signal.aborted;
  const options = { ...OVERRUN, retries: undefined };
  const [plain, seen] = [(await burst({ blocked }, options)).blocked, []];
  assert.deepEqual([outcomes(plain), plain.result], ["COMPLETED", false]);
  // Work that is still pending can see the abort, and may then stop early.
  const pending = ({ signal }) => void (sleep(1900, 0, { signal }).catch(() => {}), block(1600));
  assert.equal(outcomes((await burst({ pending }, { ...options, retry: { retries: 0 } })).pending), "TIMEOUT");
  const hook = (worker) => worker.around((_, next) => next().then(() => seen.push("commit")));
  const { committed } = await burst({ committed: () => block(1600) }, options, hook);
  assert.deepEqual([outcomes(committed), seen], ["COMPLETED", ["commit"]]);
});

test("a burst runs all that follows, maxAttempts starts no more, and the events say so", async () => {
  const [completions, warnings] = [[], []];
  function countdown({ payload, enqueue }) {
    if (payload > 0) enqueue("countdown", payload - 1);
    return payload;
  }
  await client.applyJob("countdown");
  await client.enqueue("countdown", 9);
  const worker = new Worker({ handlers: { countdown }, onWarning: (text) => warnings.push(text) });
  worker.on("completed", ({ job, result }) => completions.push(`${job} ${result}`));
  await Promise.all([once(worker, "ready"), worker.run({ maxAttempts: 2 })]);
  assert.deepEqual([completions, warnings], [["countdown 9", "countdown 8"], []]);
  worker.on("active", assert.fail).on("error", assert.fail).on("completed", (job) => job.data.id);
  await worker.run({ burst: true });
  assert.equal(completions.length, 10);
  assert.match(warnings.join(), /'active' is never emitted: use one of.*'error' is never.*'completed' has failed/);
  await assert.rejects(worker.run({ maxAttempts: 0 }), /1 or more/);
});

test("the promises in a result are awaited, and a result that cannot be stored fails the attempt", async () => {
  const sent = [];
  await client.applyJob("following");
  const send = (n) => sleep(n).then(() => (n ? sent.push(n) : assert.fail("declined")));
  const { mapped, rejected, generator } = await burst({
    mapped: ({ enqueue }) => ({ a: [1, 2].map(async () => [sleep(20).then(() => enqueue("following"))]) }),
    rejected: () => [0, 50].map(send),
    generator: () => (function* () {})(),
  }, {}, (worker) => worker.on("failed", ({ job }) => job === "rejected" && sent.push("failed")));
  assert.equal(mapped.error, "the result is not JSON serializable: /a/0 is a promise: await it");
  assert.equal((await client.call("ListExecutions", { job: "following" })).executions.length, 0);
  assert.deepEqual([rejected.error, sent], ["declined", [50, "failed"]]);
  assert.match(generator.error, /returned a generator/);
});

test("only a second parameter with the name of a callback that is used gets one", () => {
  const methods = { "a(,"(job, cb) { cb(); } };
  const takers = [(_, done) => done(), async ({ a = ",)", b }, /* c, */ callback2) => callback2(a, b), methods["a(,"]];
  // eslint-disable-next-line no-unused-vars
  const others = [({ a, done }) => done(a), (_, token) => token, (_, done) => 1, takers[0].bind(null)];
  assert.deepEqual([...takers, ...others].map(takesCallback), [true, true, true, false, false, false, false]);
});

test("a handler with two parameters ends with its callback, or with its work", async (t) => {
  const server = http.createServer((_, response) => setTimeout(() => response.end(), 50)).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${server.address().port}`;
  const cases = {
    calls: [(_, done) => setTimeout(done, 50, null, 7), 7],
    refuses: [async (_, cb) => void setTimeout(cb, 50, new Error("declined")), "declined"],
    rejects: [async (_, done) => done(await Promise.reject(new Error("declined"))), "declined"],
    returns: [async (_, done) => (done ? 7 : 0), 7],
    timer: [({ log }, other) => void setTimeout(log, 50, other), "undefined\n"],
    file: [({ log }, other) => void fs.stat(".", () => fs.stat(".", () => log(other))), "undefined\n"],
    child: [({ log }, other) => void execFile("sleep", ["0.1"], () => log(other)), "undefined\n"],
    request: [({ log }, other) => void http.get(url, (one) => log(one.resume() && other)), "undefined\n"],
    chained: [({ log }, other) => void once(server, "request").then(() => sleep(99, other).then(log)), "undefined\n"],
  };
  const ends = await burst(Object.fromEntries(Object.entries(cases).map(([name, [handler]]) => [name, handler])));
  for (const [name, { result, error, logs }] of Object.entries(ends)) {
    assert.equal(result ?? (error || logs), cases[name][1], name);
  }
});

test("the wait for a handler's work ends before its timeout", async (t) => {
  let timer;
  t.after(() => clearTimeout(timer));
  const { endless } = await burst({ endless: (_, n) => void (timer = setInterval(() => n, 50)) }, { timeout: 1.5 });
  assert.equal(endless.state, "FAILED");
  assert.match(endless.error, /has not ended in time/);
});

// The test runner handles uncaught errors itself, so these handlers need their own process.
const FORGETFUL = `
  const { setTimeout: sleep } = require("node:timers/promises");
  const send = async (text) => { throw new Error(text); };
  const handlers = {
    last: () => void send("last"),
    earlier: async () => { send("earlier"); await sleep(50); console.log("went on"); },
    stranded: () => new Promise((resolve) => setTimeout(() => resolve(JSON.parse("{")), 10)),
    renamed: (job, finish) => void setTimeout(() => finish(), 10),
    caught: async () => { const sent = send("caught"); await sleep(20); await sent.catch(() => {}); },
    late: ({ secret }) => void sleep(100).then(() => send(secret("node-key"))),
    bystander: async ({ secret, log }) => { await sleep(300); log("logged"); console.log("key", secret("node-key")); },
  };
  const worker = new (require("carillon").Worker)({ handlers, concurrency: 9 });
  worker.around(({ job }, next) => next().catch(() => console.log("rollback of " + job)));
  worker.run({ burst: true }).then(() => send("the program's own"));
`;

test("an error that a handler does not await fails only its attempt, or causes a masked warning", async () => {
  const errors = { last: /^last$/, earlier: /^earlier$/, stranded: /JSON/, renamed: /finish is not a function/ };
  const secrets = ["node-key"];
  const ids = {
    ...(await enqueue([...Object.keys(errors), "caught", "bystander"], { secrets })),
    ...(await enqueue(["late"], { secrets, awaitWork: false })),
  };
  const [exit, stdout, stderr] = await new Promise((resolve) => {
    execFile(process.execPath, ["-e", FORGETFUL], { cwd: __dirname }, (...values) => resolve(values));
  });
  for (const [name, id] of Object.entries(ids)) assert.match((await ended(id)).error, errors[name] ?? /^$/, name);
  const rollbacks = Object.keys(errors).map((name) => `rollback of ${name}`);
  assert.deepEqual(stdout.trim().split("\n").sort(), ["key ***", ...rollbacks.sort(), "went on"]);
  assert.match(stderr, /\(late\): work that the handler did not await has failed too late: Error: \*\*\*/);
  assert.doesNotMatch(stderr, /sesame/);
  assert.deepEqual([exit?.code, /Error: the program's own/.test(stderr)], [1, true]);
});

const STUBBORN = `
  const stubborn = () => {
    process.kill(process.pid, "SIGTERM");
    return new Promise((resolve) => setTimeout(() => resolve(console.log("finished")), 60_000));
  };
  new (require("carillon").Worker)({ handlers: { stubborn }, drainTime: 0 }).run().then(() => console.log("cleanup"));
`;

test("after a signal, a handler that has lost its attempt does not run on beside its repeat", async () => {
  await enqueue(["stubborn"], { timeouts: { killGrace: 0.1 } });
  const [exit, stdout] = await new Promise((resolve) => {
    execFile(process.execPath, ["-e", STUBBORN], { cwd: __dirname }, (...values) => resolve(values));
  });
  assert.deepEqual([exit, stdout], [null, "cleanup\n"]);
});
