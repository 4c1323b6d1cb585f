"use strict";
/** @import * as api from "../../api" */
const { encode } = require("../protobuf/encode");
const { sendable } = require("../text");
const { failure } = require("./reports");

const DEFAULT_LOG_BYTES = 16 << 20;
const CHUNK_BYTES = 16 << 10;
/** The tail of a long log is sent only after the handler has returned, so it is kept small. */
const MAX_TAIL_BYTES = 256 << 10;
/** The space reserved for the line that reports omitted output. */
const GAP_LINE_BYTES = 112;

/** @typedef {api.LogLineInput & { size: number }} Line */

/** The unsent lines of an attempt. A log that exceeds its limit keeps its beginning and its end. */
class Log {
  accepted = 0;
  #written = 0;
  #omitted = 0;
  #refused = 0;
  #isClosed = false;
  /** @type {{ parts: Uint8Array[], encodedSize: number, size: number }[]} */
  #chunks = [];
  /** The newest lines, once the beginning is full. @type {Line[] | undefined} */
  #tail;
  #tailSize = 0;

  /** @param {api.Lease} lease */
  constructor({ logs, attempt }) {
    this.attempt = attempt;
    this.limit = logs?.limitBytes || DEFAULT_LOG_BYTES;
    this.isStrict = logs?.overflow === "FAIL";
  }

  get backlog() {
    return this.#chunks.length;
  }

  get dropped() {
    return this.#omitted + this.#refused;
  }

  get failure() {
    if (!this.isStrict || this.#omitted === 0) return undefined;
    return failure("FAILED", "the job exceeded its output limit", "OUTPUT_LIMIT");
  }

  /** @param {string} lines Masked lines, without the last line end. @param {api.LogLine_Stream} stream */
  write(lines, stream) {
    if (this.#isClosed) return;
    const maxLineBytes = Math.max(64, Math.min(CHUNK_BYTES, Math.floor(this.limit / 4)));
    for (const line of lines.split("\n")) {
      // A terminal shows only the last state of a line that is redrawn.
      let rest = line.split("\r").filter(Boolean).pop() ?? "";
      do {
        const text = sendable(rest, maxLineBytes);
        rest = rest.slice(text.length);
        this.#add({ text, stream, time: new Date(), size: Buffer.byteLength(text) + (rest ? 0 : 1) });
      } while (rest);
    }
  }

  close() {
    if (this.#isClosed) return;
    this.#isClosed = true;
    if (this.#omitted > 0) {
      this.#trim(this.limit - this.#written - GAP_LINE_BYTES);
      const [droppedBytes, limit] = [this.#omitted, this.limit];
      const text = `${droppedBytes} bytes of output were omitted here because the log is limited to ${limit} bytes`;
      const time = this.#tail?.[0]?.time ?? new Date();
      this.#append({ text, stream: "SYSTEM", time, droppedBytes, size: text.length + 1 });
    }
    for (const line of this.#tail ?? []) this.#append(line);
  }

  /** Returns the next chunk. The previous one must have been answered. */
  take() {
    const [{ parts, size }] = this.#chunks.splice(0, 1);
    const last = this.#isClosed && this.backlog === 0;
    const droppedBytes = last ? this.dropped : 0;
    return { offset: this.accepted, data: Buffer.concat(parts), uncompressedBytes: size, last, droppedBytes };
  }

  /** @param {api.LogChunkInput} chunk @param {boolean} isAccepted */
  answered({ uncompressedBytes = 0 }, isAccepted) {
    if (isAccepted) this.accepted += uncompressedBytes;
    else this.#refused += uncompressedBytes;
  }

  /** @param {Line} line */
  #add(line) {
    const headBytes = this.limit - Math.min(this.limit / 2, MAX_TAIL_BYTES);
    if (!this.#tail && this.#written + line.size <= headBytes) return this.#append(line);
    (this.#tail ??= []).push(line);
    this.#tailSize += line.size;
    // Trimming moves the whole tail, so it is done in batches.
    if (this.#tailSize > this.limit - this.#written) this.#trim((this.limit - this.#written) * 0.9);
  }

  /** @param {number} capacity */
  #trim(capacity) {
    const tail = this.#tail ?? [];
    let count = 0;
    for (; count < tail.length && this.#tailSize > capacity; count += 1) {
      this.#tailSize -= tail[count].size;
      this.#omitted += tail[count].size;
    }
    tail.splice(0, count);
  }

  /** @param {Line} line */
  #append({ size, ...line }) {
    const bytes = encode("LogLines", { lines: [{ ...line, offset: this.#written, attempt: this.attempt }] });
    let chunk = this.#chunks.at(-1);
    if (!chunk || chunk.encodedSize >= CHUNK_BYTES) {
      if (chunk) chunk.parts = [Buffer.concat(chunk.parts)];
      this.#chunks.push((chunk = { parts: [], encodedSize: 0, size: 0 }));
    }
    chunk.parts.push(bytes);
    chunk.encodedSize += bytes.length;
    chunk.size += size;
    this.#written += size;
  }
}

module.exports = { Log, DEFAULT_LOG_BYTES };
