"use strict";
/** @import * as api from "../../api" */
/** @import { Masker } from "../masking/masker" */
/** @import { FromHandler } from "../types" */
const { StringDecoder } = require("node:string_decoder");
const { PrivateKeys } = require("../masking/patterns");
const { sendable } = require("../text");
const { DEFAULT_LOG_BYTES } = require("./log");

class Stream {
  unended = "";
  /** Whether the rest of an overlong line is dropped, because it may complete a secret. */
  isSkipping = false;
  keys = new PrivateKeys();
  decoder = new StringDecoder();
  /** @type {((lines: string) => void) | undefined} */
  echo;
}

/** Masks what a handler prints, and passes it to the background thread. */
class Output {
  isClosed = false;
  /** @type {Map<api.LogLine_Stream, Stream>} */
  #streams = new Map();

  /** @param {api.Lease} lease @param {Masker} masker @param {(message: FromHandler) => void} post */
  constructor(lease, masker, post) {
    this.token = lease.token;
    this.maxLineLength = lease.logs?.limitBytes || DEFAULT_LOG_BYTES;
    this.masker = masker;
    this.post = post;
  }

  /**
   * Keeps text until its line is complete, because a secret may be written in pieces.
   * @param {string | Buffer} data @param {api.LogLine_Stream} name
   * @param {(lines: string) => void} [echo] Also receives the complete lines, after they have been masked.
   */
  write(data, name, echo) {
    if (this.isClosed) return;
    const stream = this.#streams.get(name) ?? new Stream();
    this.#streams.set(name, stream);
    stream.echo = echo;
    let text = typeof data === "string" ? data : stream.decoder.write(data);
    if (stream.isSkipping) [stream.isSkipping, text] = [!text.includes("\n"), text.replace(/^[^\n]*\n?/, "")];
    const end = text.lastIndexOf("\n");
    if (end >= 0) this.#send(name, stream, text.slice(0, end), false);
    else this.touch();
    stream.unended += text.slice(end + 1);
    if (stream.unended.length <= this.maxLineLength) return;
    this.#send(name, stream, "", true);
    stream.isSkipping = true;
  }

  /** @param {number} percent @param {string} text */
  progress(percent, text) {
    const progress = { percent, message: sendable(this.masker.text(text), 512) };
    this.post({ kind: "progress", token: this.token, progress });
  }

  /** Restarts the job's progress timeout. */
  touch() {
    this.post({ kind: "activity", token: this.token });
  }

  /** @param {boolean} isCut Whether the handler was interrupted, possibly in the middle of a secret. */
  close(isCut) {
    for (const [name, stream] of this.#streams) if (stream.unended) this.#send(name, stream, "", isCut);
    this.isClosed = true;
  }

  /** @param {api.LogLine_Stream} name @param {Stream} stream @param {string} more @param {boolean} isCut */
  #send(name, stream, more, isCut) {
    const text = this.masker.text(stream.unended + more, stream.keys, isCut);
    stream.unended = "";
    this.post({ kind: "log", token: this.token, stream: name, text });
    stream.echo?.(`${text}\n`);
  }
}

module.exports = { Output };
