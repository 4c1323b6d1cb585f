# shellcheck shell=bash disable=SC2016
# Functions that the shipped launchers share. The manual describes the contract in guides/launchers.md.
set -euo pipefail
shopt -s inherit_errexit
# Values are bytes, whatever their encoding.
export LC_ALL=C

# fail MESSAGE [STATUS]
fail() {
  printf '%s launcher: %s\n' "${0##*/}" "$1" >&2
  exit "${2:-69}"
}

# Fails the execution without retries, because its definition or its parameters are wrong.
refuse() {
  echo '{"final": true}' 2>/dev/null >&4 || true
  fail "$1" 64
}

# Calls the launcher's function `run` or `stop`.
dispatch() {
  case ${CARILLON_LAUNCH_ID:+${1:-}} in
    run) mark_clean; run ;;
    stop) if [ -z "$CARILLON_CLEAN" ]; then stop; fi ;;
    *) fail "a worker calls this program for jobs that have --via ${0##*/}" 64 ;;
  esac
}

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

# Prints each argument as a literal word of the POSIX shell, followed by a space.
quote() {
  local word escaped="'\"'\"'"
  for word; do printf "'%s' " "${word//\'/"$escaped"}"; done
}

# copy_to NAME: prints commands that write the bytes on standard input to the file "$1"/NAME.
copy_to() {
  echo '{ :'
  od -An -v -to1 -w1024 | sed "s/ /\\\\/g; s/.*/printf '&'/"
  printf '} >"$1"/%s\n' "$(quote "$1")"
}

# A step's outputs come back as marked lines at the end of its standard output. Looking for them delays
# incomplete lines, so it is done only for a command that mentions the file.
has_outputs() { [[ -n ${CARILLON_OUTPUT:-} && $CARILLON_COMMAND == *CARILLON_OUTPUT* ]]; }

# Prints the function `send_outputs DIRECTORY`, which the other side calls after the command has ended.
define_send_outputs() {
  printf '%s\n' 'send_outputs() {
    [ ! -f "$1/outputs" ] || while IFS= read -r line || [ -n "$line" ]; do
      printf "outputs-%s %s\n" '"$CARILLON_LAUNCH_ID"' "$line"
    done <"$1/outputs"
  }'
}

# Copies standard input, and moves the marked lines to $CARILLON_OUTPUT. Does not return.
receive_outputs() {
  # The brackets keep the mark itself out of process lists.
  local mark="outputs[-]$CARILLON_LAUNCH_ID "
  trap '' TERM
  has_outputs || exec cat
  exec stdbuf -oL sed -e "/$mark/!b" -e "h; s/.*$mark//w $CARILLON_OUTPUT" -e "g; s/$mark.*//; /./!d"
}

# start_script [VARIABLE]: prints a script that recreates the job's input, files and variables in another
# place, and then becomes the command. The script's argument is an existing private directory. It uses no
# variables of its own, and handles values only with builtins, so that none appears in a process list.
# VARIABLE names a secret file that stays on this host.
start_script() {
  local name source files descriptors interpreter argument private=CARILLON_VAR_${1:-}
  echo 'set -e'
  copy_to input
  read -ra descriptors <<<"$CARILLON_DESCRIPTORS"
  for name in "${descriptors[@]}"; do
    copy_to "descriptor-$name" <&"$name"
    echo "exec $name<\"\$1/descriptor-$name\""
  done
  read -ra files <<<"${CARILLON_VAR_CARILLON_SECRET_NAMES:-}"
  for name in "${files[@]}"; do
    source=$CARILLON_VAR_CARILLON_SECRETS/$name name=secrets/$name
    [ "$source" != "${!private:-}" ] || continue
    printf 'mkdir -p "$1"/%s\n' "$(quote "${name%/*}")"
    copy_to "$name" <"$source"
  done
  for source in "${!CARILLON_VAR_@}"; do
    name=${source#CARILLON_VAR_}
    if [ "$source" = "$private" ]; then
      continue
    elif [ "$name" = CARILLON_SECRETS ]; then
      echo 'export CARILLON_SECRETS="$1/secrets"'
    elif [[ " $CARILLON_FILES " == *" $name "* ]]; then
      copy_to "file-$name" <"${!source}"
      # ssh and psql refuse a secret file that others could read.
      echo "PATH=/usr/bin:/bin chmod 600 \"\$1/file-$name\"; export $name=\"\$1/file-$name\""
    else
      quote export "$name=${!source}" && echo
    fi
  done
  ! has_outputs || echo 'export CARILLON_OUTPUT="$1/outputs"; : >"$CARILLON_OUTPUT"'
  # This marks the command's processes. The launcher, which may be on the same host, does not have it.
  quote export "CARILLON_LAUNCHED=$CARILLON_LAUNCH_ID" && echo
  [ -z "$CARILLON_DIRECTORY" ] || { quote cd "$CARILLON_DIRECTORY" && echo; }
  if [[ $CARILLON_COMMAND == '#!'* ]]; then
    read -r interpreter argument <<<"${CARILLON_COMMAND:2}"
    printf %s "$CARILLON_COMMAND" | copy_to script
    quote exec "$interpreter" ${argument:+"$argument"}
    printf '"$1/script" '
  else
    quote exec "$CARILLON_SHELL" -c "$CARILLON_COMMAND"
  fi
  echo '<"$1/input"'
}

# Waits for a background process despite trapped signals, and sets `status` to its exit status.
await() {
  until wait "$1"; do kill -0 "$1" 2>/dev/null || break; done
  status=0
  # shellcheck disable=SC2034
  wait "$1" || status=$?
}
