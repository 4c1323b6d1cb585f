"use strict";
/* global fetch, __filename */
// Which work an attempt waits for. The test runner listens for uncaught errors, so the cases run in their own process.
const assert = require("node:assert/strict");
const { exec, execFile, spawn } = require("node:child_process");
const { pbkdf2 } = require("node:crypto");
const { once } = require("node:events");
const http = require("node:http");
const net = require("node:net");
const { setTimeout: sleep } = require("node:timers/promises");
const { promisify } = require("node:util");
const { Client, Worker } = require("carillon");

const client = new Client();
const boom = () => assert.fail("boom");
const later = (action) => sleep(300).then(action);
const poll = () => setTimeout(poll, 50);
let url, port, pooled, kept;
const request = (socket) => (socket.write("GET / HTTP/1.1\r\nHost: a\r\n\r\n"), socket);
const query = (socket) => once(request(socket), "data");

/** Each case has an outcome and a function, whose argument marks the work as done. */
const AWAITED = [
  ["done", (mark) => [1].forEach(async () => later(mark))],
  ["done", (mark) => fetch(url).then((response) => response.text()).then(mark) && 1],
  ["done", (mark) => void http.get(url, (response) => response.resume().on("end", mark))],
  ["done", (mark) => void exec("sleep 0.3", () => exec("true", mark))],
  ["done", (mark) => void setTimeout(mark, 300)],
  ["done", (mark) => void promisify(pbkdf2)("a", "b", 3e5, 32, "sha256").then(mark)],
  ["done", (mark) => void (Promise.race([1, sleep(6e4)]), later(() => later(mark)))],
  ["done", (mark) => void query(pooled).then(mark)],
  ["done", (mark) => void client.call("ListJobs").then(mark)],
  ["done", (mark) => void net.connect(port, "127.0.0.1").once("data", mark).write("GET / HTTP/1.0\r\n\r\n")],
  ["boom", () => void new Promise((_, no) => request(kept).once("data", () => no(new Error("boom"))))],
  ["ignored", (mark) => Promise.race([sleep(1), (async () => mark(await sleep(3000)))()])],
  ["boom", () => void later(boom)],
  ["boom", () => void setImmediate(() => setImmediate(() => setImmediate(boom)))],
  ["boom", () => void Promise.resolve().then(() => setTimeout(boom, 100))],
  ["ignored", () => void later(boom).catch(() => {})],
  ["ignored", (mark) => void (net.connect(port, "127.0.0.1"), setInterval(mark, 5000))],
  ["ignored", () => query(net.connect(port, "127.0.0.1")).then(() => 1)],
  ["ignored", async () => void (await (await fetch(url)).text(), await fetch(url))],
  ["ignored", (mark) => Promise.race([1, sleep(8e3).then(boom), new Promise((r) => setTimeout(r, 1900)).then(mark)])],
  ["ignored", (mark) => void (setTimeout(boom, 5000), setTimeout(mark, 1900).unref())],
  ["ignored", () => void poll()],
  ["ignored", (mark) => void new Promise(() => {}).then(mark)],
  ["ignored", () => spawn("sleep", ["5"], { stdio: "ignore" }).unref()],
  ["ignored", () => new Client().call("ListJobs").then(() => 1)],
  ["cut", (mark) => void sleep(6e4).then(mark)],
];
/** For a job with `awaitWork: false`, in a program that listens for unhandled rejections. */
const NOT_AWAITED = [
  ["ignored", (mark) => void sleep(1900).then(mark)],
  ["ignored", async (mark, token) => void setInterval(mark, 1900, token)],
  ["ignored", (mark, token) => sleep(1).then(() => void setTimeout(mark, 1900, token))],
  ["ignored", (mark, token) => setTimeout(mark, 1900, token) && 1],
  ["ignored", () => sleep(1).then(boom) && sleep(100)],
  ["done", (mark, token) => void setTimeout(mark, 300, token)],
];

async function check(cases, options) {
  const server = http.createServer((_, response) => {
    setTimeout(() => response.write("o"), 400);
    setTimeout(() => response.end("k"), 800);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  port = server.address().port;
  [url, pooled] = [`http://127.0.0.1:${port}`, net.connect(port, "127.0.0.1")];
  kept = net.connect(port, "127.0.0.1");
  const worker = new Worker({ concurrency: 30, onWarning() {} });
  const ids = [];
  for (const [index, [, body]] of cases.entries()) {
    const name = `unawaited-${process.pid}-${index}`;
    const handler = ({ log }) => body(() => log("MARK"));
    worker.handler(name, Object.defineProperty(handler, "length", { value: body.length }));
    await client.applyJob(name, { retries: 0, ...options });
    ids.push(await client.enqueue(name));
  }
  const start = performance.now();
  await worker.run({ maxAttempts: cases.length });
  const seconds = (performance.now() - start) / 1000;
  for (const [index, [expected, body]] of cases.entries()) {
    const { error, logs } = await client.execution(ids[index], { logs: true });
    const outcome = /not ended in time/.test(error) ? "cut" : error || (/MARK/.test(logs) ? "done" : "ignored");
    if (outcome !== expected) console.log(`${body}: ${outcome}`);
  }
  if (seconds > 8) console.log(`the cases took ${seconds} s`);
  process.exit();
}

if (process.argv[2] === "awaited") check(AWAITED, {});
else if (process.argv[2] === "not-awaited") {
  process.on("unhandledRejection", () => {});
  check(NOT_AWAITED, { awaitWork: false });
} else {
  const { test } = require("node:test");
  const start = (mode) => promisify(execFile)(process.execPath, [__filename, mode]);
  const run = async (mode) => assert.equal((await start(mode)).stdout, "");
  test("by default, work is waited for and leftovers are not", () => run("awaited"));
  test("with awaitWork: false, only callbacks are waited for", () => run("not-awaited"));
}
