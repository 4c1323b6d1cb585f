"use strict";
// Masks secrets and credentials in a handler's output. See docs/guides/masking.md.
/** @import { MaskingPolicyInput } from "../../api" */
const commands = require("./commands");
const { LINE, hide } = require("./markers");
const patterns = require("./patterns");
const rules = require("./rules");
const secrets = require("./secrets");

const STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/g;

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

  /** Whether JSON contains a secret, either as it is written or in a decoded string. @param {string} text */
  hasSecretInJSON(text) {
    if (!this.knowsSecrets) return false;
    const escaped = (text.match(STRING) ?? []).filter((one) => one.includes("\\")).map((one) => JSON.parse(one));
    return [text, ...escaped].some((one) => !secrets.find(this.#forms, one).next().done);
  }
}

module.exports = { Masker };
