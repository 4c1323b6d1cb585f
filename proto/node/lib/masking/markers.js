"use strict";
// Replaces the hidden parts of a text with markers, so that a line of JSON stays valid.
/** @import { Range } from "./match" */
const { matchAt } = require("./match");

const LINE = /[^\r\n]+/g;
const OPENING = /^[{[ \t]+(?=")/;
const TOKEN = /"((?:[^"\\]+|\\.?)*)"?|[{}[\]:, \t]+|([-+.0-9Etruefalsn]{1,32})(?![^{}[\]:," \t])/y;
const ESCAPE = /\\(?:u.{0,4}|.?)/g;

/** @param {string} text @param {Range[]} ranges */
function hide(text, ranges) {
  if (ranges.length === 0) return text;
  // The character that replaces each character of the text, or 0.
  const marks = Buffer.alloc(text.length);
  for (const [start, end] of ranges) marks.fill("*", start, end);
  return text.replace(LINE, (line, start) => hideInLine(line, marks.subarray(start, start + line.length)));
}

/** @param {string} line @param {Buffer} marks */
function hideInLine(line, marks) {
  const opening = OPENING.exec(line)?.[0].length;
  if (opening && marks.indexOf("*") > opening) {
    for (let token = matchAt(TOKEN, line, opening); token; token = matchAt(TOKEN, line, token.end)) {
      const own = marks.subarray(token.index, token.end);
      if (own.includes("*")) adjust(token, own);
    }
  }
  let [result, position] = ["", 0];
  for (const { 0: run, index } of marks.toString("latin1").matchAll(/\*+|"/g)) {
    result += line.slice(position, index) + run.slice(0, 3);
    position = index + run.length;
  }
  return result + line.slice(position);
}

/** Keeps punctuation, and hides a number or an escape as a whole. @param {string[]} token @param {Buffer} marks */
function adjust([text, string, scalar], marks) {
  if (string) {
    for (const { 0: escape, index } of text.matchAll(ESCAPE)) {
      const own = marks.subarray(index, index + escape.length);
      if (own.includes("*")) own.fill("*");
    }
    marks.fill(0, 0, 1).fill(0, 1 + string.length);
  } else if (scalar?.length > 1 && !["true", "false", "null"].includes(scalar)) {
    marks.fill('"').fill("*", 1, marks.length - 1);
  } else marks.fill(0);
}

module.exports = { LINE, hide };
