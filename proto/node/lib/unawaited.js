"use strict";
// Tracks the timers, requests and promises that one call of a handler or a hook starts. Tracking slows down all
// promises of the process, so it is enabled only during such a call.
const { AsyncLocalStorage, createHook } = require("node:async_hooks");
const { promiseHooks } = require("node:v8");
const { sleep } = require("./time");

const POLL_SECONDS = 0.01;
/** A longer timer is probably a timeout, such as that of an idle connection. */
const MAX_SHORT_TIMER_MS = 2000;
/** These resources count while they would keep a process alive. */
const HANDLE = /^(Timeout|Immediate|TCPWRAP|PROCESSWRAP|WORKER)$/;
const REQUEST = /^(FSREQCALLBACK|HTTPCLIENTREQUEST)$|(REQ|CONNECT|QUERY)WRAP$/;
/** These count only with a callback, because the synchronous functions of `crypto` create them too. */
const CRYPTO_REQUEST = /REQUEST$/;

/** @type {AsyncLocalStorage<Work>} */
const current = new AsyncLocalStorage();
/** @type {Set<Work>} */
const tracked = new Set();
/** @type {Function | undefined} */
let stopPromiseHooks;

const always = () => true;
const ended = (/** @type {unknown} */ key) => tracked.forEach((work) => work.pending.delete(key));

/** @param {unknown} key @param {(work: Work) => unknown} isActive */
function started(key, isActive) {
  const work = current.getStore();
  if (work && tracked.has(work)) work.pending.set(key, isActive);
}

const resourceHooks = createHook({
  init(id, type, _, /** @type {any} */ resource) {
    const mayBeIdle = () => type === "TCPWRAP" || resource._repeat || resource._idleTimeout > MAX_SHORT_TIMER_MS;
    if (HANDLE.test(type)) started(id, (work) => resource.hasRef?.() && (work.hasCallbacks || !mayBeIdle()));
    else if (REQUEST.test(type)) started(id, always);
    else if (CRYPTO_REQUEST.test(type)) started(id, () => resource.ondone);
  },
  destroy: ended,
});

/** The work that a function starts, directly or indirectly. It must be closed. */
class Work {
  /** Maps each resource to a function that says whether it is active. @type {Map<unknown, (work: Work) => unknown>} */
  pending = new Map();

  /** @param {boolean} hasCallbacks Whether connections and long timers count too, although they may be idle. */
  constructor(hasCallbacks) {
    this.hasCallbacks = hasCallbacks;
  }

  /** @param {() => unknown} start */
  run(start) {
    if (tracked.add(this).size === 1) {
      resourceHooks.enable();
      // Only a promise with a parent stands for code that has yet to run.
      const init = (/** @type {object} */ promise, /** @type {unknown} */ parent) => parent && started(promise, always);
      stopPromiseHooks = promiseHooks.createHook({ init, settled: ended });
    }
    return current.run(this, start);
  }

  /** Waits until the work has ended, and returns false if it has given up. @param {() => unknown} givesUp */
  async finish(givesUp) {
    // The work must look finished twice, because a child process ends shortly before its callback runs.
    for (let wasBusy = false; ; await sleep(POLL_SECONDS)) {
      const isBusy = [...this.pending.values()].some((isActive) => isActive(this));
      if (!isBusy && !wasBusy) return true;
      if (isBusy && givesUp()) return false;
      wasBusy = isBusy;
    }
  }

  close() {
    this.pending.clear();
    if (!tracked.delete(this) || tracked.size > 0) return;
    resourceHooks.disable();
    stopPromiseHooks?.();
  }
}

module.exports = { Work };
