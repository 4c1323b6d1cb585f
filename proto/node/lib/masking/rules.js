"use strict";
// Applies the masking rules of a job or a cluster to a line. RegExp could backtrack without limit, and
// would find only some of the overlapping matches. Instead, the bits of a bigint are a set of positions,
// and each part of a rule maps one set to the next.
/** @import { Range } from "./match" */
/** @import { Part } from "./syntax" */
const { parse } = require("./syntax");

const MAX_STEPS_PER_CHARACTER = 64;
const MAX_STEPS = 200_000;

class Line {
  /** @type {Map<Part, bigint>} */
  #known = new Map();

  /** @param {string} text */
  constructor(text) {
    this.characters = [...text];
    this.everywhere = (2n << BigInt(this.characters.length)) - 1n;
    this.stepsLeft = Math.min(MAX_STEPS, MAX_STEPS_PER_CHARACTER * (text.length + 256));
  }

  /** Returns the characters of all matches from `starts` to `ends`. @param {Part} part @returns {bigint} */
  covered(part, starts = this.everywhere, ends = this.everywhere) {
    const { kind, parts } = part;
    if (kind === "character") return starts & this.#places(part) & (ends >> 1n);
    if (kind === "star") return this.covered(parts[0], this.#move(part, starts), this.#move(part, ends, true));
    if (kind === "choice") return parts.reduce((all, one) => all | this.covered(one, starts, ends), 0n);
    if (kind !== "sequence") return 0n;
    const reached = [starts];
    parts.forEach((one, index) => reached.push(this.#move(one, reached[index])));
    let covered = 0n;
    ends &= reached[parts.length];
    for (let index = parts.length - 1; ends && index >= 0; index -= 1) {
      covered |= this.covered(parts[index], reached[index], ends);
      ends = this.#move(parts[index], ends, true);
    }
    return covered;
  }

  /** @param {Part} part @param {bigint} from @returns {bigint} */
  #move(part, from, isBackwards = false) {
    if (!from) return 0n;
    if (--this.stepsLeft < 0) throw new RangeError("the rules take too many steps");
    const { kind, parts } = part;
    const step = (/** @type {bigint} */ at, /** @type {Part} */ one) => this.#move(one, at, isBackwards);
    if (kind === "character" && isBackwards) return (from >> 1n) & this.#places(part);
    if (kind === "character") return (from & this.#places(part)) << 1n;
    if (kind === "sequence") return isBackwards ? parts.reduceRight(step, from) : parts.reduce(step, from);
    if (kind === "choice") return parts.reduce((all, one) => all | step(from, one), 0n);
    if (kind !== "star") return from & this.#places(part);
    let reached = from;
    for (let added = from; added; reached |= added) added = step(added, parts[0]) & ~reached;
    return reached;
  }

  /** Returns the positions at which a character or a lookaround matches. @param {Part} part */
  #places(part) {
    let places = this.#known.get(part);
    if (places === undefined) {
      const { kind, parts, pattern } = part;
      places = pattern
        ? BigInt(`0b${this.characters.map((one) => Number(pattern.test(one))).reverse().join("")}`)
        : this.#move(parts[0], this.everywhere, !kind.includes("<"));
      if (kind.includes("!")) places ^= this.everywhere;
      this.#known.set(part, places);
    }
    return places;
  }
}

/**
 * Returns the matching ranges, or the whole line if a rule cannot be parsed or takes too long.
 * @param {readonly string[]} rules @param {string} text @returns {Range[]}
 */
function find(rules, text) {
  if (rules.length === 0) return [];
  try {
    const line = new Line(text);
    const bits = [...rules.reduce((all, rule) => all | line.covered(parse(rule)), 0n).toString(2)].reverse();
    const units = bits.map((bit, index) => bit.repeat(line.characters[index].length)).join("");
    return Array.from(units.matchAll(/1+/g), (run) => [run.index, run.index + run[0].length]);
  } catch {
    return [[0, text.length]];
  }
}

module.exports = { find };
