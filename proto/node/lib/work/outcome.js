"use strict";
/** @import * as api from "../../api" */
/** @import { Masker } from "../masking/masker" */
/** @import { Report } from "../types" */
const { isGeneratorObject, isUint8Array } = require("node:util").types;
const { rejectUnknown } = require("../errors");
const { stringify, stringifyResult } = require("../json");
const { encode } = require("../protobuf/encode");
const { describe, quoted, sendable } = require("../text");
const { failure } = require("./reports");

const EVENT_NAME = /^[\w-]+([.:][\w-]+)*$/;
const MAX_ITEMS = 1000;
const MAX_REPORT_BYTES = (4 << 20) - 1024;
const ITEM_OVERHEAD_BYTES = 5;

/** Collects what a handler asks for, and builds its report. Values are encoded at once, as they may change. */
class Outcome {
  /** @type {api.FailInput} */
  next = {};
  /** @type {{ events: any[], enqueues: any[] }} */
  #items = { events: [], enqueues: [] };
  #size = 0;
  #hasEnded = false;

  /** @param {Masker} masker @param {number} maxResultBytes */
  constructor(masker, maxResultBytes) {
    this.masker = masker;
    this.maxResultBytes = maxResultBytes || 1 << 20;
  }

  /** @param {string} name @param {unknown} value @param {{ key?: string, notBefore?: Date }} options */
  emit(name, value, { key = "", notBefore, ...rest }) {
    rejectUnknown(rest);
    this.#check(Buffer.from(String(name)), "the event's name");
    this.#check(Buffer.from(String(key)), "the event's key");
    if (typeof name !== "string" || !EVENT_NAME.test(name)) {
      const advice = "use letters, digits, '_' and '-', separated by dots or colons";
      throw new TypeError(`invalid event name ${quoted(name)}: ${advice}`);
    }
    const [payload, contentType] = this.#content(value, `the payload of ${name}`);
    const event = { name, payload, contentType, key: String(key), notBefore };
    this.#add("events", encode("EventDraft", event));
  }

  /** @param {api.EnqueueRequestInput} request */
  enqueue(request) {
    // Masking would give the follow-up another value than the one that was sent. Names are not free text.
    if (this.masker.hasSecret(encode("EnqueueRequest", { ...request, job: "", queue: "" }))) {
      const advice = 'pass its name instead, and add it to the "secrets" of the reading job';
      throw new Error(`the follow-up contains a secret: ${advice}`);
    }
    this.#add("enqueues", encode("EnqueueRequest", request));
  }

  /** @param {api.Hold_Scope} scope @param {string} name @param {number} span */
  hold(scope, name, span) {
    this.#check(Buffer.from(name), "the hold");
    this.next = { hold: { scope, name: sendable(name, 4096), span } };
  }

  /** @param {unknown} value @param {(text: string) => void} warn @returns {Report} */
  returned(value, warn = () => {}) {
    this.#hasEnded = true;
    // The handler has done its work, which a retry would repeat.
    const reject = (/** @type {string} */ error, reason = "RESULT_TOO_LARGE") =>
      failure("FAILED", this.masker.text(error), reason, { final: true });
    if (this.next.snooze || this.next.hold) return this.#snoozed(warn);
    try {
      const [result, contentType] = this.#result(value);
      const size = result?.length ?? 0;
      if (size > this.maxResultBytes) {
        return reject(`the result is ${size} bytes, which exceeds the limit of ${this.maxResultBytes} bytes`);
      }
      if (size + this.#size > MAX_REPORT_BYTES) {
        return reject("the result, the events and the follow-ups exceed the combined limit of 4 MiB");
      }
      return { complete: { result, contentType, ...this.#items } };
    } catch (error) {
      return reject(describe(error).message, "HANDLER_OUTPUT");
    }
  }

  /** @param {string} error @param {(text: string) => void} warn */
  threw(error, warn) {
    this.#hasEnded = true;
    if (this.next.snooze || this.next.hold) return this.#snoozed(warn);
    return failure("FAILED", this.masker.text(error), "", this.next);
  }

  /** @param {(text: string) => void} warn */
  #snoozed(warn) {
    if (this.#size > 0) warn("the attempt was snoozed, so its events and follow-ups are dropped");
    return failure("SNOOZED", "the handler asked to be run again later", "SNOOZED", this.next);
  }

  /** @param {unknown} value @returns {[Uint8Array | undefined, string]} */
  #result(value) {
    if (isGeneratorObject(value)) throw new TypeError("the handler returned a generator: use an async function");
    return this.#content(value, "the result", () => stringifyResult(value, (bytes) => this.masker.hasSecret(bytes)));
  }

  /**
   * @param {unknown} value @param {string} what @param {() => string | undefined} toText
   * @returns {[Uint8Array | undefined, string]}
   */
  #content(value, what, toText = () => stringify(value, what)) {
    const content = value === undefined || isUint8Array(value) ? value : toText();
    if (content === undefined) return [undefined, ""];
    this.#check(content, what);
    return typeof content === "string" ? [Buffer.from(content), ""] : [content, "application/octet-stream"];
  }

  /**
   * A masked value would be wrong without anybody noticing, and the real one must not be stored.
   * @param {Uint8Array | string} content A string is JSON. @param {string} what
   */
  #check(content, what) {
    if (!(typeof content === "string" ? this.masker.hasSecretInJSON(content) : this.masker.hasSecret(content))) return;
    this.next = { final: true }; // A retry would repeat the handler's work, and fail in the same way.
    const advice = "leave it out, or change the secret if it is a common word";
    throw new Error(`${what} contains the value of one of the job's secrets: ${advice}`);
  }

  /** @param {"events" | "enqueues"} kind @param {Uint8Array} item */
  #add(kind, item) {
    if (this.#hasEnded) throw new Error("the attempt has ended: call emit and enqueue before the handler returns");
    const size = this.#size + item.length + ITEM_OVERHEAD_BYTES;
    if (this.#items[kind].length >= MAX_ITEMS || size > MAX_REPORT_BYTES) {
      throw new RangeError(`an attempt is limited to ${MAX_ITEMS} events, ${MAX_ITEMS} follow-ups, and 4 MiB in total`);
    }
    this.#size = size;
    this.#items[kind].push(item);
  }
}

module.exports = { Outcome };
