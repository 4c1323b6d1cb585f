// Finds the work that a function has started without awaiting it, and waits for that work.
//
// The event loop cannot tell work from an idle connection or a leftover timer. So work is an `await` or a
// `then` that the function's call has caused, a child process, a request, or a timer that is about to fire.
import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { ChildProcess } from "node:child_process";
import diagnostics from "node:diagnostics_channel";
import { Socket } from "node:net";
import { promiseHooks } from "node:v8";
import shared from "./conversations.cjs";

const FILE_OPERATION = /^(FSReq|CloseReq)/;
const OPERATION = /^(FSReq|CloseReq|Immediate|Get\w+ReqWrap|\w*ConnectWrap|\w*WriteWrap)/;
/** A longer timer that no promise waits for is probably a timeout that was never cleared. */
const MAX_TIMER_MS = 2000;

const current = new AsyncLocalStorage();
const resources = () => process.getActiveResourcesInfo();
const count = (kinds, pattern) => kinds.filter((kind) => pattern.test(kind)).length;
let isWatching = false;
let isRacing = false;
/** The promises since the last callback of a promise, oldest first. */
let recent = [];

/** Runs when the event loop has nothing left to do. */
export const idle = { listener: null };

function watch() {
  isWatching = true;
  promiseHooks.createHook({
    init: (promise, parent) => !isRacing && current.getStore()?.add(promise, parent),
    before: () => recent.length > 0 && (recent = []),
    settled: (promise) => Work.active?.remove(promise),
  });
  createHook({ init: (_, type, __, timer) => type === "Timeout" && current.getStore()?.addTimer(timer) }).enable();
  diagnostics.subscribe("http.client.request.start", ({ request }) => current.getStore()?.requests.add(request));
  // Node.js 18 has no channel for child processes.
  const { spawn } = ChildProcess.prototype;
  ChildProcess.prototype.spawn = function (options) {
    const result = spawn.call(this, options);
    current.getStore()?.children.add(this);
    return result;
  };
  for (const name of ["connect", "write"]) {
    const original = Socket.prototype[name];
    Socket.prototype[name] = function (...values) {
      current.getStore()?.conversations.ask(this, name === "connect");
      return original.apply(this, values);
    };
  }
  // The losers of a race are abandoned on purpose.
  for (const name of ["race", "any"]) {
    const original = Promise[name];
    Promise[name] = function (values) {
      if (typeof values?.[Symbol.iterator] !== "function") return original.call(this, values);
      const all = [...values];
      // An async function's promise has no link to its first `await`, but is created just before it.
      const first = recent.findIndex((one) => all.includes(one));
      if (first >= 0) for (const one of recent.splice(first)) Work.active?.remove(one);
      for (let one of all) while (one) one = Work.active?.remove(one);
      isRacing = true;
      try {
        return original.call(this, all);
      } finally {
        isRacing = false;
      }
    };
  }
}

/** A set that drops its finished members as it grows, so that a long call does not keep them all. */
class Pending extends Set {
  #limit = 64;

  constructor(isPending) {
    super();
    this.isPending = isPending;
  }

  add(member) {
    if (this.size >= this.#limit) this.#limit = 64 + 2 * this.list().length;
    return super.add(member);
  }

  list() {
    for (const member of this) if (!this.isPending(member)) this.delete(member);
    return [...this];
  }
}

/** The work of one call. */
export class Work {
  static active = null;
  static #ownResources;

  requests = new Pending(({ destroyed, res }) => !destroyed && !(res && (res.complete || !res.readableFlowing)));
  children = new Pending((child) => child._closesGot < child._closesNeeded);
  #timers = new Pending(({ timer }) => !timer._destroyed);
  #parents = new WeakMap();
  #promises = 0;
  #barePromises = 0;
  conversations = new shared.Conversations();
  #hasReturned = false;
  #maxTimer;

  /** Must be called before the function's file is loaded. */
  static prepare() {
    Work.#ownResources = resources().filter((kind) => !OPERATION.test(kind)).length;
  }

  /** With `hasCallbacks`, the function is known to continue in callbacks, so every timer counts. */
  constructor(seconds, hasCallbacks) {
    this.seconds = seconds;
    this.#maxTimer = hasCallbacks ? seconds * 1000 : MAX_TIMER_MS;
  }

  run(call) {
    if (!this.seconds) return call();
    if (!isWatching) watch();
    Work.active = this;
    return current.run(this, call);
  }

  add(promise, parent) {
    if (Work.active !== this) return;
    this.#parents.set(promise, parent);
    if (recent.length < 1000) recent.push(promise);
    if (parent) this.#promises += 1;
    else this.#barePromises += 1;
  }

  /** Returns the promise's parent, if the promise was pending. */
  remove(promise) {
    const parent = this.#parents.get(promise);
    if (!this.#parents.delete(promise)) return undefined;
    if (parent) this.#promises -= 1;
    else this.#barePromises -= 1;
    return parent;
  }

  addTimer(timer) {
    if (Work.active !== this || timer._repeat) return;
    // A timer that sets the next one would never end. The timer of a promise matters only if it is awaited.
    const isWork =
      !this.#hasReturned &&
      timer._idleTimeout <= this.#maxTimer &&
      !/at new Promise|node:timers\/promises/.test(new Error().stack);
    this.#timers.add({ timer, isWork, time: performance.now() + timer._idleTimeout });
  }

  /** Waits until the work has ended, and returns false if it does not end within `seconds`. */
  async finish(seconds, signal) {
    await new Promise((resolve) => setImmediate(resolve));
    this.#hasReturned = true;
    this.conversations.dropEnded();
    const end = performance.now() + seconds * 1000;
    // One operation often starts the next in a later turn of the event loop.
    for (let quiet = 0; !signal.aborted; ) {
      const timers = this.#timers.list().filter(({ timer }) => timer.hasRef());
      const kinds = resources();
      const isBusy =
        count(kinds, OPERATION) > 0 ||
        this.children.list().some((child) => child._handle?.hasRef() ?? true) ||
        this.conversations.areBusy(this.#barePromises > 0) ||
        this.requests.list().length > 0 ||
        timers.some(({ isWork, time }) => isWork && time < end);
      if (!isBusy && this.#promises === 0) {
        if (quiet-- <= 0) break;
      } else {
        quiet = 1;
      }
      const hasOnlyTimers = kinds.filter((kind) => kind !== "Timeout").length <= Work.#ownResources;
      const isAsleep = hasOnlyTimers && timers.length > 0 && timers.every(({ time }) => time > end);
      if (performance.now() > end || (quiet && !isBusy && isAsleep)) return false;
      // Promises that nothing can settle are no work.
      if (!(await pause()) && !isBusy) break;
    }
    return true;
  }
}

/** Returns false if nothing else has kept the event loop alive. */
function pause() {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, 2, true).unref();
    idle.listener = () => {
      clearTimeout(timer);
      setImmediate(resolve, false);
    };
  }).finally(() => (idle.listener = null));
}

/** Waits for file operations, such as the writes of a stream, as the end of a script does. */
export async function finishWrites() {
  const deadline = process.uptime() + 10;
  while (count(resources(), FILE_OPERATION) > 0) {
    if (process.uptime() > deadline) return false;
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  return true;
}
