"use strict";
// Tracks the timers, requests and promises that one call of a handler or a hook starts. Tracking slows down all
// promises of the process, so it is enabled only during such a call.
//
// An operation, such as a request, a child process or a short timer, is work. So is an `await` or a `then`, while
// something may still settle it. Connections, intervals and long timers are only such sources, because they may idle.
const { AsyncLocalStorage, createHook } = require("node:async_hooks");
const diagnostics = require("node:diagnostics_channel");
const { Socket } = require("node:net");
const { promiseHooks } = require("node:v8");
const { Conversations } = require("./conversations");
const { now, sleep } = require("./time");

const POLL_SECONDS = 0.005;
/** A promise without a known source gets this long, because something that the process shares may settle it. */
const QUIET_SECONDS = 0.25;
/** A longer timer is probably a timeout, such as that of an idle connection. */
const MAX_SHORT_TIMER_MS = 2000;
const REQUEST = /^(FSREQCALLBACK|FSREQPROMISE)$|(REQ|CONNECT|QUERY)WRAP$/;

/**
 * What is known about the tracked function. With `callbacks`, it has handed its work to callbacks, so sources count as
 * work. With `promises`, all of its promises are expected to settle.
 * @typedef {"callbacks" | "promises" | "unknown"} Style
 * @typedef {{ work: Work, isWork: boolean, isActive: () => unknown, time?: number }} Resource
 */

/** @type {AsyncLocalStorage<Work | undefined>} */
const current = new AsyncLocalStorage();
/** @type {Map<unknown, Resource>} */
const resources = new Map();
/** @type {WeakMap<object, { work: Work, parent?: object }>} */
const promises = new WeakMap();
/** Unlike `promises`, this keeps a promise that has settled. @type {WeakMap<object, Work>} */
const creators = new WeakMap();
/** @type {Function | undefined} */
let stopPromiseHooks;
/** The promises that were created since a promise callback last began, oldest first. @type {object[]} */
let recent = [];
let [openCount, isRacing] = [0, false];

const always = () => true;
const clearRecent = () => void (recent.length > 0 && (recent = []));

function openWork() {
  const work = current.getStore();
  return work?.isOpen ? work : undefined;
}

/** @param {unknown} key */
function ended(key) {
  resources.get(key)?.work.keys.delete(key);
  resources.delete(key);
}

/** Returns the stack of the code that has triggered a hook. @param {Function} hook */
function stackBelow(hook) {
  const holder = { stack: "" };
  Error.captureStackTrace(holder, hook);
  return String(holder.stack);
}

/** @param {string} stack */
function isCalledByNode(stack) {
  const caller = stack.split("\n").find((line, index) => index > 0 && !/\(<anonymous>\)|promise_hooks/.test(line));
  return /[( ]node:internal/.test(caller ?? "");
}

/** @param {number} id @param {string} type @param {number} _ @param {any} resource */
function onResource(id, type, _, resource) {
  const work = type === "PROMISE" ? undefined : openWork();
  if (!work) return;
  const hasRef = () => !resource._destroyed && resource.hasRef?.();
  if (type === "Timeout") {
    // A timer that sets the next one would never end. The timer of a promise matters only if it is awaited.
    const isLeftover = () => work.hasReturned || /at new Promise|node:timers\/promises/.test(stackBelow(onResource));
    const isShort = !resource._repeat && resource._idleTimeout <= MAX_SHORT_TIMER_MS;
    work.add(id, isShort && (work.style !== "unknown" || !isLeftover()), hasRef, now() + resource._idleTimeout / 1000);
  } else if (type === "Immediate" || type === "PROCESSWRAP") work.add(id, true, hasRef);
  else if (type === "WORKER") work.add(id, work.style === "promises", hasRef);
  else if (type === "TCPWRAP") work.add(id, false, () => work.style === "callbacks" && hasRef());
  else if (type === "HTTP2STREAM") work.add(id, false, always);
  else if (type === "HTTPCLIENTREQUEST") work.add(id, true, () => resource.req?.res?.readableFlowing !== null);
  else if (REQUEST.test(type)) work.add(id, true, always);
  // The synchronous functions of `crypto` create these too, but without a callback.
  else if (type.endsWith("REQUEST")) work.add(id, true, () => resource.ondone);
}

const resourceHooks = createHook({ init: onResource, destroy: ended });

/** Only a promise with a parent stands for code that has yet to run. @param {object} promise @param {object} parent */
function onPromise(promise, parent) {
  const work = !isRacing && openWork();
  if (!work) return;
  creators.set(promise, work);
  // `fetch` leaves promises of its own behind if nobody reads the response's body.
  if (work.fetchCount > 0 && isCalledByNode(stackBelow(onPromise))) return;
  promises.set(promise, { work, parent });
  if (recent.length < 1000) recent.push(promise);
  work[parent ? "promiseCount" : "bareCount"] += 1;
}

/** Returns the promise's parent, if the promise was tracked. @param {object} promise */
function forget(promise) {
  const entry = promises.get(promise);
  if (!entry) return undefined;
  promises.delete(promise);
  entry.work[entry.parent ? "promiseCount" : "bareCount"] -= 1;
  entry.work.hasProgressed ||= Boolean(entry.parent);
  return entry.parent;
}

/** Observes what no hook reports. The wrappers change nothing for the code that calls them. */
function install() {
  // The losers of a race are abandoned on purpose. To a promise hook, they look like any other `then`.
  for (const name of /** @type {const} */ (["race", "any"])) {
    const original = /** @type {Function} */ (Promise[name]);
    Promise[name] = function (/** @type {any} */ values) {
      if (!openWork() || !Array.isArray(values)) return original.call(this, values);
      // An async function's promise has no link to its first `await`, but is created just before it.
      const first = recent.findIndex((one) => values.includes(one));
      if (first >= 0) recent.splice(first).forEach(forget);
      for (let one of values) while (one) one = forget(one);
      isRacing = true;
      try {
        return original.call(this, values);
      } finally {
        isRacing = false;
      }
    };
  }
  // A pool's connection may be older than the call. It is a source from a write until its answer has arrived.
  const { write, connect } = Socket.prototype;
  Socket.prototype.connect = function (/** @type {any[]} */ ...values) {
    openWork()?.conversations.ask(this, true);
    return Reflect.apply(connect, this, values);
  };
  Socket.prototype.write = function (/** @type {any[]} */ ...values) {
    const work = openWork();
    work?.conversations.ask(this, false);
    if (work && !("_isStdio" in this)) {
      let [bytes, end] = [this.bytesRead, Infinity];
      work.add(this, false, () => {
        if (this.bytesRead !== bytes) [bytes, end] = [this.bytesRead, now() + QUIET_SECONDS];
        return work.style === "unknown" && !this.destroyed && now() < end;
      });
    }
    return Reflect.apply(write, this, values);
  };
  /** @param {string} name @param {(request: object) => void} listener */
  const onFetch = (name, listener) =>
    diagnostics.subscribe(`undici:request:${name}`, (/** @type {any} */ { request }) => listener(request));
  onFetch("create", (request) => {
    const work = openWork();
    work?.add(request, false, () => work.style === "unknown");
    if (work) work.fetchCount += 1;
  });
  for (const name of ["trailers", "error"]) {
    onFetch(name, (request) => {
      const work = resources.get(request)?.work;
      ended(request);
      if (work) untracked(() => setImmediate(() => (work.fetchCount -= 1)));
    });
  }
}

/** Starts something that is no handler's work. @template T @param {() => T} start */
const untracked = (start) => (current.getStore() ? current.run(undefined, start) : start());

/** The work that a function starts, directly or indirectly. It must be closed. */
class Work {
  /** The keys of its resources. @type {Set<unknown>} */
  keys = new Set();
  promiseCount = 0;
  /** The pending promises without a parent. */
  bareCount = 0;
  conversations = new Conversations();
  fetchCount = 0;
  isOpen = false;
  hasReturned = false;
  hasProgressed = false;
  /** Whether nothing is left that could run more of the function's code. */
  isIdle = () => this.promiseCount === 0 && ![...this.keys].some((key) => resources.get(key)?.isActive());

  /** @param {Style} style */
  constructor(style) {
    this.style = style;
  }

  /** @param {() => unknown} start */
  run(start) {
    this.isOpen = true;
    if (!stopPromiseHooks) install();
    if (++openCount === 1) {
      resourceHooks.enable();
      stopPromiseHooks = promiseHooks.createHook({ init: onPromise, settled: forget, before: clearRecent });
    }
    clearRecent();
    return current.run(this, start);
  }

  /** @param {unknown} key @param {boolean} isWork @param {() => unknown} isActive @param {number} [time] */
  add(key, isWork, isActive, time) {
    // Several calls may write to one connection.
    if (key instanceof Socket) key = this.#sockets.get(key) ?? this.#sockets.set(key, {}).get(key);
    resources.set(key, { work: this, isWork, isActive, time });
    this.keys.add(key);
  }

  /** @type {WeakMap<Socket, object>} */
  #sockets = new WeakMap();

  /**
   * Waits until the work has ended, and returns false if it has given up.
   * @param {number} end When to give up, on the clock of `now`. @param {() => unknown} givesUp
   */
  async finish(end = Infinity, givesUp = () => false) {
    this.hasReturned = true;
    this.conversations.dropEnded();
    for (let wasBusy = false, busyTime = now(); this.isOpen; await sleep(POLL_SECONDS)) {
      const active = [...this.keys].flatMap((key) => resources.get(key) ?? []).filter((one) => one.isActive());
      const timely = active.filter(({ time = 0 }) => time < end);
      const isWaiting = this.promiseCount > 0;
      const isBusy =
        (this.style === "callbacks" && active.length > 0) ||
        timely.some(({ isWork }) => isWork) ||
        this.conversations.areBusy(this.bareCount > 0) ||
        (isWaiting && (this.style !== "unknown" || timely.length > 0));
      if (isBusy || this.hasProgressed) busyTime = now();
      // The work must look finished twice, because a child process ends shortly before its callback runs.
      if (!isBusy && !isWaiting && !wasBusy) break;
      if (!isBusy && isWaiting && now() >= busyTime + QUIET_SECONDS) return active.length === 0;
      if ((isBusy || isWaiting) && (now() >= end || givesUp())) return false;
      [wasBusy, this.hasProgressed] = [isBusy, false];
    }
    return true;
  }

  close() {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.keys.forEach(ended);
    if (--openCount > 0) return;
    resourceHooks.disable();
    clearRecent();
    stopPromiseHooks?.();
  }
}

module.exports = { Work, creators, untracked };
