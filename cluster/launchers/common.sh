# shellcheck shell=bash disable=SC2016
# Functions that the shipped launchers share. The manual describes the contract in guides/writing-launchers.md.
set -euo pipefail
shopt -s inherit_errexit
# Values are bytes, whatever their encoding.
export LC_ALL=C

# fail MESSAGE [STATUS]
fail() {
  printf '%s launcher: %s\n' "${0##*/}" "$1" >&2
  exit "${2:-69}"
}

# end_with OUTCOME MESSAGE [STATUS]: tells the worker that the exit status is not the command's.
end_with() {
  echo "{\"outcome\": \"$1\"}" 2>/dev/null >&4 || true
  fail "${@:2}"
}

not_started() { end_with not_started "$@"; }

# Prints the end of a file as one line, because only the last line of standard error becomes the error.
last_lines() {
  local text
  text=$(tail -n 2 "$1" | tr -d '\r\0')
  printf %s "${text//$'\n'/; }"
}

# Fails the execution without retries, because its definition or its parameters are wrong.
refuse() {
  echo '{"final": true}' 2>/dev/null >&4 || true
  not_started "$1" 64
}

# Calls the launcher's function `run`, `stop` or `check`.
dispatch() {
  case ${CARILLON_LAUNCH_ID:+${1:-}} in
    run) mark_clean; run ;;
    stop) if [ -z "$CARILLON_CLEAN" ]; then stop; fi ;;
    check) check ;;
    *) fail "a worker calls this program for jobs that have --via ${0##*/}" 64 ;;
  esac
}

check() { :; }

mark_clean() { : >"$CARILLON_CLEAN_FILE"; }

# allow_options NAME…
allow_options() {
  local name all=$*
  for name in "${!CARILLON_OPTION_@}"; do
    name=${name#CARILLON_OPTION_}
    [[ " $all " == *" $name "* ]] || refuse "unknown option '$name': the options are ${all// /, }"
  done
}

# option NAME PATTERN EXAMPLE [DEFAULT]: sets the variable NAME. An option without a default is required.
option() {
  local source=CARILLON_OPTION_$1 pattern="^($2)\$"
  if [ -n "${!source+set}" ]; then
    [[ ${!source} =~ $pattern ]] ||
      refuse "invalid value ${!source@Q} for the option '$1': use a value such as $3"
  elif [ $# -lt 4 ]; then
    refuse "the option '$1' is required, as in --with $1=$3"
  fi
  printf -v "$1" %s "${!source-${4:-}}"
}
