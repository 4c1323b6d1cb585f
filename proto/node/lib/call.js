"use strict";
// An error that nobody awaits would end the process, and all of its attempts. Node.js reports such an error in the
// asynchronous context of the code that caused it, so it can fail that handler's call instead.
/** @import { CallOptions } from "./types" */
const { AsyncLocalStorage } = require("node:async_hooks");
const { isAsyncFunction } = require("node:util").types;
const { promisesIn } = require("./json");
const { describe } = require("./text");
const { now } = require("./time");
const { Work, creators } = require("./unawaited");

const MAX_UNAWAITED_SECONDS = 10;
const MAX_STRAY_ERRORS = 100;
const UNFINISHED = "the handler has returned, but some of its work has not ended in time: return a promise for it";

/** @type {AsyncLocalStorage<Call>} */
const current = new AsyncLocalStorage();
/** @type {WeakMap<object, Call>} */
const rejectedIn = new WeakMap();
/** @type {WeakMap<object, Call>} */
const owners = new WeakMap();
let isInstalled = false;

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

/** Wraps `process.emit`, because a listener would also change what happens to the program's other errors. */
function install() {
  const emit = process.emit;
  /** @type {any} */ (process).emit = function (/** @type {string} */ name, /** @type {any[]} */ ...values) {
    let call = name === "unhandledRejection" || name === "uncaughtException" ? current.getStore() : undefined;
    // Newer versions of Node.js report the context that rejected the promise, such as that of a shared connection.
    const creator = name === "unhandledRejection" && creators.get(values[1]);
    if (creator) call = owners.get(creator) ?? call;
    // Without `awaitWork`, a program that listens for such errors decides what they mean.
    if (call && !call.options.awaitWork && this.listenerCount(name) + this.listenerCount("uncaughtException") > 0) {
      call = undefined;
    }
    if (name === "rejectionHandled") rejectedIn.get(values[0])?.withdraw(values[0]);
    call?.fail(values[0], name === "unhandledRejection" ? values[1] : undefined);
    return Reflect.apply(emit, this, [name, ...values]) || Boolean(call);
  };
  isInstalled = true;
}

/** One call of a handler with its hooks, and the errors of the work that they did not await. */
class Call {
  /** Whether the signal was aborted before the handler ended. A handler that blocks the loop never sees that. */
  wasAborted = false;
  hasStarted = false;
  #isOver = false;
  /** By the rejected promise, or for an exception by the error itself. @type {Map<unknown, unknown>} */
  #errors = new Map();
  /** Each one rejects a wait that an exception may have stranded. @type {Set<(error: unknown) => void>} */
  #rescues = new Set();

  /** @param {AbortController} controller @param {CallOptions} options */
  constructor(controller, options) {
    this.controller = controller;
    this.options = options;
    this.deadline = now() + options.timeout;
  }

  /** @param {() => Promise<unknown>} hooks Runs the hooks and the handler. */
  async run(hooks) {
    if (!isInstalled) install();
    try {
      const result = await this.#guarded(() => current.run(this, hooks));
      this.#throwStrayError();
      return result;
    } finally {
      this.#isOver = true;
    }
  }

  /**
   * Calls the handler itself, inside the hooks, and waits until its outcome is known.
   * @param {Function} handler @param {unknown} input
   */
  async handle(handler, input) {
    this.hasStarted = true;
    const { awaitWork } = this.options;
    const mayUseCallbacks = handler.length > 1 && !isAsyncFunction(handler);
    const work = awaitWork || mayUseCallbacks ? new Work("unknown") : undefined;
    if (work && awaitWork) owners.set(work, this);
    const result = await this.#guarded(async () => {
      let wasDone = false;
      try {
        // A hook may call `next` from the context of other work, such as that of a connection pool.
        const returned = current.run(this, () => (work ? work.run(() => handler(input)) : handler(input)));
        if (work && mayUseCallbacks && returned === undefined) work.style = "callbacks";
        else if (!awaitWork) work?.close();
        const value = await returned;
        const promises = promisesIn(value);
        if (promises.length > 0) await settle(promises);
        // A handler that has blocked the loop gets its abort during the wait, when there may be nothing left to stop.
        wasDone = !this.controller.signal.aborted && Boolean(work?.isIdle());
        if (work?.isOpen && !(await this.#finish(work)) && this.#errors.size === 0) {
          work.close();
          // A retry would repeat the work, and might run beside it.
          if (!this.controller.signal.aborted) this.options.noRetry?.();
          throw new Error(UNFINISHED);
        }
        return value;
      } catch (error) {
        // The other branches of a failed `Promise.all` must not run beside the retry.
        if (awaitWork && work?.isOpen) await this.#finish(work);
        throw error;
      } finally {
        this.wasAborted = this.controller.signal.aborted && !wasDone;
      }
    }).finally(() => work?.close());
    // Node.js detects an unhandled rejection only after the current turn of the event loop.
    await nextTurn();
    this.#throwStrayError();
    this.options.check(result);
    return result;
  }

  /** @param {unknown} error @param {object | undefined} promise The promise, unless the error was thrown. */
  fail(error, promise) {
    const { message, details } = describe(error);
    if (this.#isOver) return this.options.warn(`work that the handler did not await has failed too late: ${details}`);
    this.options.warn(`work that the handler did not await has failed: ${message}`);
    if (this.#errors.size < MAX_STRAY_ERRORS) this.#errors.set(promise ?? error, error);
    if (promise) return void rejectedIn.set(promise, this);
    // The callback that threw would probably have ended the handler. The innermost wait lets the hooks see the error.
    [...this.#rescues].at(-1)?.(error);
    this.controller.abort(new DOMException(message, "AbortError"));
  }

  /** Forgets a rejection that the handler has awaited after all. @param {object} promise */
  withdraw(promise) {
    this.#errors.delete(promise);
  }

  /** Returns whether the work has ended. @param {Work} work */
  async #finish(work) {
    await nextTurn();
    // The wait must not turn a finished attempt into a timeout. During an overrun, it no longer can.
    const { timeout, mayOverrun } = this.options;
    const limit = mayOverrun && now() > this.deadline ? Infinity : this.deadline - Math.min(1, timeout / 5);
    return work.finish(Math.min(now() + MAX_UNAWAITED_SECONDS, limit), () => this.#errors.size > 0);
  }

  /** The errors are forgotten, because a hook may call the handler again. */
  #throwStrayError() {
    if (this.#errors.size === 0) return;
    const [error] = this.#errors.values();
    this.#errors.clear();
    throw error;
  }

  /** @param {() => Promise<unknown>} work */
  #guarded(work) {
    /** @type {(error: unknown) => void} */
    let rescue;
    return new Promise((resolve, reject) => {
      this.#rescues.add((rescue = reject));
      work().then(resolve, reject);
    }).finally(() => this.#rescues.delete(rescue));
  }
}

/**
 * Waits for all promises and for those in their values, even if one fails, so that none runs beside a retry.
 * @param {Promise<unknown>[]} promises
 */
async function settle(promises, seen = new Set()) {
  const ends = await Promise.allSettled(promises.map(async (one) => settle(promisesIn(await one, seen), seen)));
  for (const end of ends) if (end.status === "rejected") throw end.reason;
}

module.exports = { Call };
