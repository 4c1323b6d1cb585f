"use strict";
// A worker's background thread, which gives the session its clock and its stream.
const { randomBytes } = require("node:crypto");
const { workerData } = require("node:worker_threads");
const { QUIET_OUTAGE } = require("../cluster/caller");
const { CarillonError } = require("../errors");
const { Link } = require("../link");
const { decode } = require("../protobuf/decode");
const { encode } = require("../protobuf/encode");
const { backoff, now, sleep } = require("../time");
const { Attempts } = require("./attempts");
const { Session } = require("./session");

const TICK_SECONDS = 0.05;
const GOODBYE_SECONDS = 2;
const KEEP_ALIVE_SECONDS = 60;
const REFUSALS = ["UNAUTHENTICATED", "PERMISSION_DENIED", "INVALID_ARGUMENT", "OUT_OF_RANGE", "UNIMPLEMENTED"];

const link = new Link();
const { caller, port } = link;
const attempts = new Attempts((message) => port.postMessage(message), caller.warn);
const handlers = workerData.names.map((/** @type {string} */ name) => ({ name, module: workerData.module }));
const description = { ...workerData.hello, capacity: workerData.concurrency, handlers };
const session = new Session(description, attempts, workerData.limits);

/** @type {Awaited<ReturnType<typeof caller.open>> | undefined} */
let call;
let address = "";
let isLeaving = false;
/** Whether new calls would use the stream's connection. */
let isShared = false;

function flush() {
  while (call && !isLeaving && !call.stream.writableNeedDrain) {
    const request = session.next(now());
    if (!request) return;
    call.send(encode("WorkRequest", request));
  }
}

/** Renews the session on another connection if a heartbeat is overdue. A failure is left to `isSilent`. */
async function keepAlive() {
  const [stream, sent] = [call, now()];
  const request = stream && session.keepAlive(sent);
  if (!request) return;
  if (isShared) caller.retire(address);
  isShared = false;
  // The padding fills a packet, so that a path that loses large packets does not pass for a slow one.
  const metadata = { "carillon-padding": randomBytes(1200).toString("hex") };
  const options = { seconds: KEEP_ALIVE_SECONDS, metadata, isBackground: true };
  const { error, response } = await caller.send(address, "KeepAlive", encode("KeepAliveRequest", request), options);
  if (!error && call === stream) session.keptAlive(decode("KeepAliveResponse", response, true), sent, now());
}

/** Opens a stream at `address`, and returns why it has ended. @param {(bytes: Buffer) => void} receive */
async function work(receive) {
  try {
    call = await caller.open(address, "Work", receive);
  } catch (error) {
    if (error instanceof CarillonError) return error;
    throw error;
  }
  isShared = true;
  call.stream.on("drain", flush);
  call.send(encode("WorkRequest", session.hello(now())));
  return (await call.ended) ?? new CarillonError("UNAVAILABLE", `${address} ended the stream`);
}

/** Keeps a stream open. Throws if the cluster refuses a worker that has never been connected. */
async function connect() {
  let [hasConnected, failures, outageTime] = [false, 0, Infinity];
  const receive = (/** @type {Buffer} */ bytes) => {
    if (isLeaving) return;
    const response = decode("WorkResponse", bytes, true);
    session.receive(response, now(), Date.now() / 1000);
    flush();
    if (!response.beat) return;
    if (!hasConnected) port.postMessage({ kind: "ready" });
    [hasConnected, failures, outageTime] = [true, 0, Infinity];
  };
  while (!isLeaving) {
    address = caller.members.preferred;
    const error = await work(receive);
    call = undefined;
    if (isLeaving) return;
    if (!hasConnected && REFUSALS.includes(error.code)) throw error;
    caller.members.avoid(address);
    outageTime = Math.min(outageTime, now());
    if (now() > outageTime + QUIET_OUTAGE) caller.warn(`waiting for the cluster: ${error.message}`);
    await sleep(Math.max(session.closed(error, now()), backoff(failures++)));
  }
}

/** Advances the session's time until the worker has drained, and then closes the session. */
async function keepTime() {
  for (let workTime = now(); ; await sleep(TICK_SECONDS)) {
    session.tick(now(), link.isBlocked);
    void keepAlive();
    if (session.isSilent(now()) || caller.members.shouldLeave(address)) {
      call?.cancel(new CarillonError("UNAVAILABLE", `no response from ${address}`));
    }
    flush();
    if (attempts.running.size > 0 || session.stopTime === Infinity) workTime = now();
    else if (session.isIdle(now()) || now() >= Math.max(session.stopTime, workTime) + GOODBYE_SECONDS) break;
  }
  isLeaving = true;
  const unconfirmed = attempts.held.size;
  const results = unconfirmed === 1 ? "the result of 1 attempt" : `the results of ${unconfirmed} attempts`;
  if (unconfirmed > 0) caller.warn(`the cluster has not confirmed ${results}`);
  if (!session.isOpen) return;
  // The cluster ends the stream when it has closed the session.
  call?.send(encode("WorkRequest", session.goodbye()));
  await sleep(GOODBYE_SECONDS);
}

port.on("message", (message) => {
  if (message.kind === "stop") session.stop(message.seconds, now());
  else if (message.token) attempts.receive(message, now());
  flush();
});
void link.exitAfter(Promise.race([connect(), keepTime()]));
