"use strict";
const http2 = require("node:http2");
const net = require("node:net");
const tls = require("node:tls");
const { CarillonError } = require("../errors");
const { describe } = require("../text");
const { targetOf } = require("./addresses");
const { errorOf, frame, unframer } = require("./framing");

const WINDOW_BYTES = 4 << 20;
const MAX_CALLS = 100;

/** One HTTP/2 connection to a node. It never keeps the process alive; the timers of its calls do. */
class Channel {
  /** The function that ends each open call. @type {Set<(error: CarillonError) => void>} */
  #calls = new Set();
  #isRetired = false;
  /** Whether the node has proved the cluster's ID on this connection. */
  isProved = false;
  /** The token of the saved login whose CA this connection verifies. */
  loginToken = "";
  #socket;
  #session;

  /** @param {string} address @param {tls.SecureContext | undefined} secureContext @param {() => void} onClose */
  constructor(address, secureContext, onClose) {
    this.address = address;
    const target = targetOf(address);
    this.#socket = secureContext
      ? tls.connect({ ...target, secureContext, ALPNProtocols: ["h2"] })
      : net.connect(target);
    this.#session = http2.connect(`${secureContext ? "https" : "http"}://${address}`, {
      createConnection: () => this.#socket,
      settings: { initialWindowSize: WINDOW_BYTES },
      maxSessionMemory: 1024,
    });
    this.#socket.unref().on("close", onClose);
    for (const part of /** @type {NodeJS.EventEmitter[]} */ ([this.#socket, this.#session])) {
      part.on("error", (error) => this.close(error.message || error.code));
    }
    this.#session.on("connect", () => this.#session.destroyed || this.#session.setLocalWindowSize(WINDOW_BYTES));
    this.#session.on("goaway", () => this.retire()).on("close", () => this.close());
  }

  get isOpen() {
    return !this.#isRetired && !this.#session.closed && !this.#session.destroyed;
  }

  get hasCapacity() {
    return this.isOpen && this.#calls.size < MAX_CALLS;
  }

  /** Takes no more calls, and closes once the open ones have ended. */
  retire() {
    this.#isRetired = true;
    if (this.#calls.size === 0) this.close();
  }

  close(why = "the connection was closed") {
    this.#isRetired = true;
    for (const end of this.#calls) end(this.#outage(why));
    // The session may be in the middle of a read.
    setImmediate(() => {
      this.#session.destroy();
      this.#socket.destroy();
    });
  }

  /** @param {string} why */
  #outage(why) {
    return new CarillonError("UNAVAILABLE", `cannot reach ${this.address}: ${why}`);
  }

  /**
   * Starts a call.
   * @param {string} path
   * @param {Record<string, string>} metadata
   * @param {(message: Buffer) => void} receive
   */
  open(path, metadata, receive) {
    const required = { ":method": "POST", ":path": path, "content-type": "application/grpc", te: "trailers" };
    const stream = this.#session.request({ ...required, ...metadata });
    /** @type {Record<string, any>} */
    const headers = {};
    /** @type {(error?: CarillonError) => void} */
    let resolve;
    /** @type {Promise<CarillonError | undefined>} */
    const ended = new Promise((done) => (resolve = done));
    const end = (/** @type {CarillonError | undefined} */ error) => {
      if (!this.#calls.delete(end)) return;
      resolve(error);
      setImmediate(() => stream.close(http2.constants.NGHTTP2_CANCEL));
      // The node's own errors have a reason. Without one, the connection may be dead.
      if (this.#isRetired || (error?.isOutage && !error.reason)) this.retire();
    };
    const fail = (/** @type {unknown} */ error) => end(this.#outage(describe(error).message));
    const guarded = (/** @type {(value: any) => void} */ action) => (/** @type {unknown} */ value) => {
      try {
        if (this.#calls.has(end)) action(value);
      } catch (error) {
        fail(error);
      }
    };
    this.#calls.add(end);
    stream.on("response", guarded((more) => Object.assign(headers, more)[":status"] === 200 || end(errorOf(more))));
    stream.on("trailers", (more) => Object.assign(headers, more));
    stream.on("data", guarded(unframer(receive)));
    stream.on("end", guarded(() => (headers["grpc-status"] ? end(errorOf(headers)) : fail("the call was cut off"))));
    stream.on("error", fail).on("close", () => this.#calls.has(end) && fail("the call was cut off"));
    const send = (/** @type {Uint8Array} */ message) => stream.writable && stream.write(frame(message));
    return { stream, headers, ended, send, cancel: end };
  }
}

module.exports = { Channel };
