"use strict";
// The default masking patterns. Each examines a bounded range around a keyword, so matching is linear.
/** @import { Range } from "./match" */
const { matchAt } = require("./match");

const PASSWORD_NAME =
  "pass(?:word|wd|phrase)|_pass|[_;]pwd|(?:api|access|secret|private|account)[_-]?key|secret|token";
const BEGINNING = new RegExp(
  String.raw`(?<name>${PASSWORD_NAME})(?<quote>["'\\]{0,2})(?<gap>[ \t]{0,32})(?<sign>[=:])>?` +
    String.raw`|(?<header>authorization[\W_]{0,8}(?:bearer|basic|token) )|(?<bearer>bearer )|--password `,
  "gi",
);
const OPENING = /[ \t]{0,32}(["']|\\"|)/y;
/** @type {Record<string, RegExp>} */
const QUOTED = { '"': /(?:\\.?|[^"\\]+)*/y, "'": /(?:\\.?|[^'\\]+)*/y, '\\"': /(?:\\\\\\.?|\\[^"]|[^"\\]+)*/y };
const WORD = /[^\s"'\\,;&)\]}]{8,21}/y;
const URL_PASSWORD = /(:\/\/[^\s/":]{0,4096}:)[^\s/"]{0,4096}@/g;
const KEY = /-----BEGIN[^-]{0,32}PRIVATE KEY(?: BLOCK)?-----/gi;
const KEY_DATA = /[\w+/-]{40}/g;
const MESSAGE_WORD = /[ \t]{0,32}(\(?)([A-Za-z_][A-Za-z_']{0,23})([.,:;)\]}"]{0,4})(?:( \S)|\s|$)/y;

/** Words that are a whole message, as in MySQL's "(using password: NO)". */
const ANSWERS = `
yes no true false null nil none ok empty unset undefined missing required invalid incorrect wrong
expired revoked denied rejected failed unauthorized forbidden unchanged changed updated
`.split(/\s/);
/** Words that begin an error message. If no other word follows, such a word could be a password. */
const OPENERS = `
a an the is was has must may can cannot can't could couldn't does not too at for to in of and or
access argument authentication authorization bad command connection context device error exit
failure fatal field file illegal inappropriate input insufficient internal interrupted key malformed
network operation option parameter password passwords permission please read request resource
server signature sorry timed timeout token unable unexpected unknown unsupported user value warning
`.split(/\s/);

/** @param {string} line @returns {Generator<Range>} */
function* find(line) {
  for (const url of line.matchAll(URL_PASSWORD)) yield [url.index + url[1].length, url.index + url[0].length - 1];
  for (let found = matchAt(BEGINNING, line, 0); found; ) {
    const { groups = {}, index, end } = found;
    /** @type {Range | undefined} */
    let range;
    if (groups.name) range = assigned(line, index, end, groups);
    else if (!isMessage(line, end)) {
      range = value(line, end, groups.header || groups.bearer ? "'," : "", Boolean(groups.bearer));
    }
    if (range) yield range;
    found = matchAt(BEGINNING, line, range?.[1] ?? end);
  }
}

/** @param {string} line @param {number} start @param {number} end @param {Record<string, string>} groups */
function assigned(line, start, end, { name, quote, gap, sign }) {
  const context = line.slice(Math.max(0, start - 64), start);
  const before = context.replace(/[\w-]*$/, "").slice(-1);
  const after = line.slice(start + (name + quote + gap + sign).length).slice(0, 34);
  const isColon = sign === ":";
  const isPath = isColon && (before === "/" || after.startsWith(":"));
  const isEmpty = !isColon && !gap && /^\s/.test(after);
  if (isPath || isEmpty || (quote && /^\s*[{[]/.test(after))) return undefined;
  if (isColon && isMessage(line, end, context + name)) return undefined;
  const mayBeProse = /^token$/i.test(name) || (/^secret$/i.test(name) && isColon && !quote);
  return value(line, end, quote ? ",}" : /[?&]/.test(before) ? "&" : "", mayBeProse);
}

/**
 * Whether the name at the end of `before` is followed by an error message instead of a value.
 * @param {string} line @param {number} position
 */
function isMessage(line, position, before = "") {
  const [, bracket, word, marks, more] = matchAt(MESSAGE_WORD, line, position) ?? [];
  // passwd, chpasswd and htpasswd are programs, which put their name before each message.
  const isProgram = /(?<![\w-])[a-z0-9]*passwd$/.test(before);
  if (!word || (bracket && !isProgram)) return false;
  if (ANSWERS.includes(word.toLowerCase())) return true;
  if (!more) return false;
  // A prompt has no line end, so the next message follows it: "Password: su: Authentication failure".
  const isPrompt = /enter password$/i.test(before) || /(?<![\w-])Password$/.test(before);
  return OPENERS.includes(word.toLowerCase()) || (isProgram && !word.includes("_")) || (isPrompt && marks?.[0] === ":");
}

/**
 * @param {string} line @param {number} position @param {string} ends @param {boolean} mayBeProse
 * @returns {Range | undefined}
 */
function value(line, position, ends, mayBeProse) {
  const [opening = "", quote = ""] = matchAt(OPENING, line, position) ?? [];
  const start = position + opening.length;
  if (mayBeProse && /^\d{0,20}$/.test(matchAt(WORD, line, start)?.[0] ?? "")) return undefined;
  const pattern = QUOTED[quote] ?? new RegExp(String.raw`(?:\\.?|[^ \t"\\${ends}]+)*`, "y");
  return [start, matchAt(pattern, line, start)?.end ?? start];
}

/** Finds PEM private keys across lines. A key without an END line ends after eight lines without key data. */
class PrivateKeys {
  #linesLeft = 0;

  /** @param {string} line @returns {Generator<Range>} */
  *find(line) {
    for (let start = 0; ; ) {
      if (this.#linesLeft === 0) {
        const begin = matchAt(KEY, line, start);
        if (!begin) return;
        start = begin.end;
        this.#linesLeft = 8;
      }
      const end = line.indexOf("-----END", start);
      yield [start, end < 0 ? line.length : end];
      if (end < 0) {
        this.#linesLeft = matchAt(KEY_DATA, line, start) ? 7 : this.#linesLeft - 1;
        return;
      }
      start = end;
      this.#linesLeft = 0;
    }
  }
}

module.exports = { PASSWORD_NAME, PrivateKeys, find };
