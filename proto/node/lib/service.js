"use strict";
/** @import { ServiceOptions, Duration } from ".." */
/** @import { Call } from "./call" */
const { EventEmitter } = require("node:events");
const { isGeneratorFunction } = require("node:util").types;
const threads = require("node:worker_threads");
const { promisified, takesCallback } = require("./callback");
const { Caller } = require("./cluster/caller");
const { CarillonError } = require("./errors");
const { Hook } = require("./hook");
const { quoted, warner } = require("./text");
const { now, toSeconds } = require("./time");

const SIGNALS = ["SIGINT", "SIGTERM"];
/** A signal to a process group arrives twice if a wrapper, such as `npm start`, also forwards it. */
const ECHO_SECONDS = 1;
/** How long the program may clean up after a signal, while a handler that has lost its attempt still runs. */
const EXIT_SECONDS = 1;
/** The services of this process that are running, and whether a signal has left a handler of one behind. */
const live = { count: 0, mustExit: false };

/**
 * What a worker and a consumer runner share. Handlers run on the program's own event loop. A background
 * thread talks to the cluster, so that a handler that blocks the loop loses no lease. See link.js.
 * @template Input The argument of a handler.
 */
class Service extends EventEmitter {
  /** @type {Map<string, (input: Input) => unknown>} */
  #handlers = new Map();
  /** @type {Hook<Input>[]} */
  #hooks = [];
  /** @type {Caller | undefined} */
  #caller;
  /** @type {Map<string, AbortController>} */
  #running = new Map();
  /** @type {threads.Worker | undefined} */
  #thread;
  /** @type {Promise<unknown> | undefined} */
  #ended;
  #settings;
  #events;

  /** @param {ServiceOptions} options @param {string[]} events The events that the service emits. */
  constructor({ concurrency = 1, drainTime = 30, handleSignals = true, onWarning, ...connection }, events = []) {
    super();
    if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > 10_000) {
      throw new RangeError(`concurrency must be from 1 to 10000, not ${quoted(concurrency)}`);
    }
    drainTime = toSeconds(drainTime, "drainTime");
    this.#settings = { concurrency, drainTime, handleSignals, onWarning, connection };
    this.#events = events;
  }

  /**
   * An unknown event causes only a warning, because a listener that never runs does no other harm.
   * @param {string | symbol} name @param {(...values: any[]) => void} listener
   */
  on(name, listener) {
    // `events.once` itself listens for errors, with the wrapper of `once`.
    const isKnown = name === "error" ? "listener" in listener : /^(new|remove)Listener$/.test(String(name));
    if (!isKnown && !this.#events.includes(String(name))) {
      const others = this.#events.length > 0 ? `use one of ${this.#events.join(", ")}` : "use around() instead";
      const advice = name === "error" ? "catch the error of run(), and pass onWarning for other problems" : others;
      warner(this.#settings.onWarning)(`the event ${quoted(name)} is never emitted: ${advice}`);
    }
    return super.on(name, listener);
  }

  /** @param {string} name @param {(input: Input, done?: any) => unknown} handler */
  handler(name, handler) {
    if (!name || typeof name !== "string" || typeof handler !== "function") {
      throw new TypeError(`invalid handler ${quoted(name)}: pass a name and a function`);
    }
    if (isGeneratorFunction(handler)) throw new TypeError(`the handler '${name}' is a generator: remove its *`);
    if (this.#handlers.has(name)) throw new Error(`the handler '${name}' is already registered`);
    if (this.#thread) throw new Error(`register the handler '${name}' before you call run()`);
    this.#handlers.set(name, takesCallback(handler) ? promisified(handler) : handler);
    return this;
  }

  /** @param {(input: Input, next: () => Promise<unknown>) => unknown} hook */
  around(hook) {
    this.#hooks.push(new Hook(hook, (text) => this.#caller?.warn(text)));
    return this;
  }

  /** @param {Duration} drainTime */
  async stop(drainTime = this.#settings.drainTime) {
    this.post({ kind: "stop", seconds: toSeconds(drainTime, "drainTime") });
    await this.#ended;
  }

  /** @protected */
  get hasHooks() {
    return this.#hooks.length > 0;
  }

  /** @protected @param {object} message */
  post(message) {
    this.#thread?.postMessage(message);
  }

  /**
   * Runs work with a signal that the background thread can abort by the key.
   * @protected
   * @template T
   * @param {string} key
   * @param {(controller: AbortController) => Promise<T>} work
   */
  abortable(key, work) {
    const controller = new AbortController();
    this.#running.set(key, controller);
    return work(controller).finally(() => this.#running.delete(key));
  }

  /** @param {string} key @param {string} why */
  #abort(key, why) {
    this.#running.get(key)?.abort(new DOMException(why, "AbortError"));
  }

  /**
   * Calls a handler inside the hooks.
   * @protected
   * @param {string} name
   * @param {Input} input
   * @param {Call} call
   */
  invoke(name, input, call) {
    /** @param {number} depth @returns {Promise<unknown>} */
    const enter = async (depth) => {
      const hook = this.#hooks[depth];
      if (hook) return hook.run(input, () => enter(depth + 1), call.controller.signal, call.deadline);
      const handler = this.#handlers.get(name);
      if (!handler) throw new Error(`this worker has no handler '${name}'`);
      return call.handle(handler, input);
    };
    return call.run(() => enter(0));
  }

  /**
   * Runs the background thread until it ends.
   * @protected
   * @param {string} file
   * @param {object} data
   * @param {(message: any, caller: Caller) => void} receive
   */
  async serve(file, data, receive) {
    if (this.#thread) throw new Error("run() has already been called");
    if (this.#handlers.size === 0) throw new Error("there are no handlers: add one with handler(name, function)");
    const { concurrency, drainTime, handleSignals, onWarning, connection } = this.#settings;
    const caller = (this.#caller = new Caller({ ...connection, onWarning }));
    for (const [name, { length }] of this.#handlers) {
      const advice = "return a promise, or name the second parameter 'done' and call it";
      if (length > 1) caller.warn(`the handler '${name}' gets only one argument: ${advice}`);
    }
    const workerData = { ...data, connection, concurrency, drainTime, names: [...this.#handlers.keys()] };
    // The program's preloaded modules and loaders must not run a second time.
    const env = { ...process.env, NODE_OPTIONS: "" };
    const thread = (this.#thread = new threads.Worker(file, { workerData, env, execArgv: [] }));
    let failure;
    thread.on("error", (error) => (failure = error));
    thread.on("message", (message) => {
      if (message.kind === "ping") this.post({ kind: "pong" });
      else if (message.kind === "abort") this.#abort(message.key, message.why);
      else if (message.kind === "warning") caller.warn(message.text);
      else if (message.kind === "refused") failure = new CarillonError(message.code, message.text, message);
      else receive(message, caller);
    });
    /** @type {{ name: string, time: number } | undefined} */
    let first;
    const onSignal = (/** @type {string} */ name) => {
      first ??= { name, time: now() };
      void this.stop(name !== first.name || now() >= first.time + ECHO_SECONDS ? 0 : undefined);
    };
    if (handleSignals) for (const name of SIGNALS) process.on(name, onSignal);
    live.count += 1;
    await (this.#ended = new Promise((resolve) => thread.on("exit", resolve)));
    live.count -= 1;
    // Another worker is repeating the handler's work. Only the end of the process can stop the handler.
    live.mustExit ||= Boolean(first) && this.#running.size > 0;
    if (live.mustExit && live.count === 0) {
      caller.warn("exiting, because a handler is still running after the drain time");
      setTimeout(() => process.exit(), EXIT_SECONDS * 1000).unref();
    }
    for (const name of SIGNALS) process.off(name, onSignal);
    for (const key of this.#running.keys()) this.#abort(key, "the connection to the cluster has ended");
    this.#thread = undefined;
    caller.close();
    if (failure) throw failure;
  }
}

module.exports = { Service };
