"use strict";
// Finds passwords in command lines, such as `mysqldump -pPASSWORD`.
/** @import { Range } from "./match" */
const { matchAt } = require("./match");

// The form is "attached", "any", "first" (later options belong to another command), or the character
// after which the password follows in the option's value.
const OPTIONS = [
  ["mysql mysqldump mysqladmin mysqlcheck mysqlimport mysqlshow mysqlpump mysqlbinlog mysqlsh", "-p", "attached"],
  ["mariadb mariadb-dump mariadb-admin mariadb-check mariadb-backup mariabackup xtrabackup", "-p", "attached"],
  ["7z 7za 7zr rar unrar", "-p", "attached"],
  ["sshpass", "-p", "first"],
  ["mongo mongosh mongodump mongorestore mongoexport mongoimport login", "-p", "any"],
  ["curl", "-u -U --user --proxy-user", ":"],
  ["lftp", "-u", ","],
  ["smbclient rpcclient smbget", "-U --user", "%"],
  ["redis-cli valkey-cli", "-a --pass", "any"],
  ["ldapsearch ldapadd ldapmodify ldapdelete ldappasswd ldapwhoami", "-w", "any"],
  ["zip unzip ipmitool sqlcmd mosquitto_pub mosquitto_sub", "-P", "any"],
  ["wget", "--http-password --ftp-password --proxy-password", "any"],
  ["gpg gpg2", "--passphrase", "any"],
  ["openssl", "-pass -passin -passout", ":"],
  ["openssl", "-k", "any"],
].map(([programs, names, form]) => ({ programs: programs.split(" "), names: names.split(" "), form }));
const WORD = /[^ \t"']+/g;
const PROGRAM = /(?:^|[([=`]|bin\/)([\w-]{1,16})$/;
const LETTERS = /-[A-Za-z0-9]{1,7}(?=[ \t"'])/y;
const GAP = /[, \t]{0,32}/y;
/** A variable reference only says where the password comes from, so it is not masked. */
const VARIABLE = /^\$(?:[{(].*|[A-Z_][A-Z0-9_]*)$/;

/** @typedef {typeof OPTIONS[number]} Option */

/** @param {string} line @returns {Generator<Range>} */
function* find(line) {
  if (!/[ \t"']-/.test(line)) return;
  /** @type {Set<Option>} */
  const active = new Set();
  for (let word = matchAt(WORD, line, 0); word; word = matchAt(WORD, line, word.end)) {
    if (["|", "||", "&&", ";"].includes(word[0])) active.clear();
    if (!word[0].startsWith("-")) {
      const program = PROGRAM.exec(word[0].slice(-32))?.[1] ?? "";
      for (const option of OPTIONS) if (option.programs.includes(program)) active.add(option);
      continue;
    }
    for (const option of active) {
      if (option.form === "first" && !word[0].startsWith("-v")) active.delete(option);
      const range = password(option, line, word.index);
      if (!range) continue;
      word.end = Math.max(word.end, range[1]);
      if (!VARIABLE.test(line.slice(...range))) yield range;
    }
  }
}

/** @param {Option} option @param {string} line @param {number} dash @returns {Range | undefined} */
function password(option, line, dash) {
  let [start, quote] = [endOfName(option, line, dash), line[dash - 1].trim()];
  if (start < 0) return undefined;
  const enterQuote = () => {
    if (!quote && /["']/.test(line.charAt(start))) quote = line[start++];
  };
  if (isEnd(line, start, quote)) {
    [start, quote] = [matchAt(GAP, line, start + quote.length)?.end ?? line.length, ""];
    if (option.form === "attached" || line[start] === "-") return undefined;
  }
  enterQuote();
  if (option.form.length === 1) {
    for (const limit = start + 250; line[start] !== option.form; start += 1) {
      if (start >= limit || isEnd(line, start, quote)) return undefined;
    }
    start += 1;
    enterQuote();
  }
  let end = start;
  while (!isEnd(line, end, quote)) end += line[end] === "\\" && end + 1 < line.length ? 2 : 1;
  return start < end ? [start, end] : undefined;
}

/** Returns -1 if the word is another option. @param {Option} option @param {string} line @param {number} dash */
function endOfName({ names, form }, line, dash) {
  for (const name of names.filter((one) => line.startsWith(one, dash))) {
    const end = dash + name.length;
    if (name.length === 2) return end;
    if (!/[\w-]/.test(line.charAt(end))) return line[end] === "=" ? end + 1 : end;
  }
  // The last of several letters, as in `curl -fsSu USER:PASSWORD`.
  const letters = matchAt(LETTERS, line, dash);
  return letters && form.length === 1 && names.includes(`-${letters[0].at(-1)}`) ? letters.end : -1;
}

/**
 * A quote ends a word only before a delimiter, because some shells trace without quoting.
 * @param {string} line @param {number} index @param {string} quote
 */
function isEnd(line, index, quote) {
  if (index >= line.length || (!quote && " \t".includes(line[index]))) return true;
  return (quote || "'\"").includes(line[index]) && " \t,;)]}".includes(line.charAt(index + 1));
}

module.exports = { find };
