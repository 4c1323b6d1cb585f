"use strict";
// Masks secrets and credentials in a handler's output. See docs/guides/masking.md.
/** @import { MaskingPolicyInput } from "../../api" */
const { parse, stringify } = require("../json");
const commands = require("./commands");
const { LINE, hide } = require("./markers");
const patterns = require("./patterns");
const rules = require("./rules");
const secrets = require("./secrets");

class Masker {
  #forms;
  #policy;

  /** @param {Iterable<Buffer>} values @param {MaskingPolicyInput} policy */
  constructor(values, policy = {}) {
    this.#forms = new Set([...values].flatMap(secrets.formsOf));
    this.#policy = policy;
  }

  /**
   * @param {string} text
   * @param keys Tracks a private key that began in earlier text.
   * @param isCut Whether the text is truncated, and so may end in the middle of a secret.
   */
  text(text, keys = new patterns.PrivateKeys(), isCut = false) {
    const hidden = [...secrets.find(this.#forms, text), ...(isCut ? secrets.beginnings(this.#forms, text) : [])];
    for (const { 0: line, index } of text.matchAll(LINE)) {
      const defaults = this.#policy.defaults === false ? [] : [patterns, commands, keys].map((one) => one.find(line));
      for (const found of [rules.find(this.#policy.rules ?? [], line), ...defaults]) {
        for (const [start, end] of found) hidden.push([index + start, index + end]);
      }
    }
    return hide(text, hidden);
  }

  /** Masks the values of secrets, but not patterns. @param {string} text */
  secrets(text) {
    return hide(text, [...secrets.find(this.#forms, text)]);
  }

  get knowsSecrets() {
    return this.#forms.size > 0;
  }

  /** @param {Uint8Array} bytes */
  hasSecret(bytes) {
    return this.knowsSecrets && !secrets.find(this.#forms, Buffer.from(bytes).toString()).next().done;
  }

  /** Like `secrets`, but keeps the JSON valid. @param {string} text */
  json(text) {
    return this.knowsSecrets ? stringify(this.#value(parse(text), false), "the value") : text;
  }

  /** @param {unknown} value @param {boolean} isSecret @returns {unknown} */
  #value(value, isSecret) {
    if (typeof value === "string") return isSecret ? "***" : this.secrets(value);
    const written = stringify(value, "the value");
    isSecret ||= this.#forms.has(written);
    if (typeof value !== "object" || !value) return isSecret || this.secrets(written) !== written ? "***" : value;
    if (Array.isArray(value)) return value.map((item) => this.#value(item, isSecret));
    const members = Object.create(null);
    Object.entries(value).forEach(([key, item], index) => {
      const shown = this.secrets(key);
      members[shown in members ? shown + index : shown] = this.#value(item, isSecret);
    });
    return members;
  }
}

module.exports = { Masker };
