# shellcheck shell=bash source-path=SCRIPTDIR disable=SC2016,SC2034
# Runs a command through a client program, such as ssh or podman. A script travels to the other side on the
# client's standard input, and records come back as marked lines in its output (see remote.sh).
. "${0%/*}/records.sh"

# The stream that carries the records: 1 for standard output, or 2 for standard error.
record_stream=2
# How the command's descriptors 3 and 4 reach the worker: as-records, directly or never.
descriptors_travel=as-records
background_advice=', or set waitForBackground or keepBackground'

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

# begin_script FILE…: opens a group, which the caller closes. The other shell reads the whole group before it
# runs any of it, so a script that is cut off does nothing. The script handles bytes, whatever the locale, and
# its variables may have the same names as those of the login. `restore_login` undoes both for the command.
begin_script() {
  printf '{ carillon_login=$(export -p); LC_ALL=C; id=%s background=%s\n' "$(quote "$CARILLON_LAUNCH_ID")" \
    "$(quote "${CARILLON_BACKGROUND_MODE:-}")"
  (cd "${0%/*}" && cat remote.sh collectors.sh "$@")
}

# start_script [VARIABLE]: prints a script that recreates the job's input, files and variables in another
# place, and then becomes the command. The script's argument is an existing private directory. It uses no
# variables of its own, and handles values only with builtins, so that none appears in a process list.
# VARIABLE names a secret file that stays on this host.
start_script() {
  local name source files descriptors sent=() private=CARILLON_VAR_${1:-}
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
    sent+=("${name#secrets/}")
    printf 'mkdir -p "$1"/%s\n' "$(quote "${name%/*}")"
    copy_to "$name" <"$source"
  done
  for source in "${!CARILLON_VAR_@}"; do
    name=${source#CARILLON_VAR_}
    if [ "$source" = "$private" ]; then
      continue
    elif [ "$name" = CARILLON_SECRETS ]; then
      [ ${#sent[@]} = 0 ] || echo 'export CARILLON_SECRETS="$1/secrets"'
    elif [ "$name" = CARILLON_SECRET_NAMES ]; then
      [ ${#sent[@]} = 0 ] || { quote export "$name=${sent[*]}" && echo; }
    elif [[ " $CARILLON_FILES " == *" $name "* ]]; then
      copy_to "file-$name" <"${!source}"
      # ssh and psql refuse a secret file that others could read.
      echo "PATH=/usr/bin:/bin chmod 600 \"\$1/file-$name\"; export $name=\"\$1/file-$name\""
    else
      quote export "$name=${!source}" && echo
    fi
  done
  [ -z "${CARILLON_OUTPUT:-}" ] || echo 'export CARILLON_OUTPUT="$1/outputs"; : >"$CARILLON_OUTPUT"'
  [ "$descriptors_travel" = never ] || echo 'export CARILLON_RESULT_FD=3 CARILLON_EVENTS_FD=4'
  exec_command
}

# Prints the end of the start script. Whatever fails before the record `started` is not the command's failure.
exec_command() {
  local program=$CARILLON_SHELL argument arguments stream mark=$CARILLON_LAUNCH_ID
  # This marks the command's processes. The launcher, which may be on the same host, does not have it.
  [ "${CARILLON_BACKGROUND_MODE:-}" != keep ] || mark=keep-$mark
  quote export "CARILLON_LAUNCHED=$mark" && echo
  [ -z "$CARILLON_DIRECTORY" ] ||
    require "$(quote cd "$CARILLON_DIRECTORY")" "cannot enter the directory '$CARILLON_DIRECTORY'" 2
  echo 'unset OLDPWD'
  if [[ $CARILLON_COMMAND == '#!'* ]]; then
    read -r program argument <<<"${CARILLON_COMMAND:2}"
    printf %s "$CARILLON_COMMAND" | copy_to script
    arguments=$(quote ${argument:+"$argument"})'"$1/script"'
  else
    arguments=$(quote -c "$CARILLON_COMMAND")
  fi
  local test=(command -v)
  [[ $program != */* ]] || test=(test -x)
  require "$(quote "${test[@]}" "$program")>/dev/null" "cannot run the program '$program'" 127
  for stream in 1 2; do
    echo "$(quote printf '\036record-%s started %s\n' "$CARILLON_LAUNCH_ID" "$record_stream")>&$stream"
  done
  printf 'exec %s%s <"$1/input"\n' "$(quote "$program")" "$arguments"
}

# require COMMAND MESSAGE STATUS: prints a line that ends the script if the command fails.
require() { printf '{ %s; } 2>/dev/null || { %s>&2; exit %s; }\n' "$1" "$(quote printf '%s\n' "$2")" "$3"; }

# forward_sigterm [HEARTBEAT]: prints the heartbeat every ten seconds, and after SIGTERM prints `term` every
# second. Does not return.
forward_sigterm() {
  local word=${1:-}
  trap 'word=term' TERM
  trap 'kill -KILL $! 2>/dev/null; wait; exit' USR1
  while [ -z "$word" ] || echo "$word"; do
    if [ "$word" = term ]; then sleep 1 & else sleep 10 & fi
    wait $! || true
  done 2>/dev/null
}

# start_client FUNCTION: starts the client in the background, with the launcher's `feed` as its input.
start_client() {
  local input output errors
  touch early-1 early-2 records
  exec {output}> >(receive 1)
  output_receiver=$!
  exec {errors}> >(exec {output}>&- >&2; receive 2)
  error_receiver=$!
  exec {input}< <(exec {output}>&- {errors}>&-; feed)
  feeder=$!
  (exec <&"$input" >&"$output" 2>&"$errors" {input}<&- {output}>&- {errors}>&-; "$1") &
  client=$!
  exec {input}<&- {output}>&- {errors}>&-
}

# If the record `end` has arrived, this sets `end_status` and `end_state`, and passes on what the command
# has written.
read_records() {
  end_status='' end_state=''
  [[ $(tail -n 1 records) =~ ^end\ ([0-9]+)\ (clean|kept|left)$ ]] || return 0
  end_status=${BASH_REMATCH[1]} end_state=${BASH_REMATCH[2]}
  ! has_record result || sed -n 's/^result //p' records >&3
  sed -n 's/^events //p' records >&4
  [ -z "${CARILLON_OUTPUT:-}" ] || sed -n 's/^outputs //p' records >"$CARILLON_OUTPUT"
  ! has_record cut_off || report_cut_off
}

# Fails the attempt as a worker does. The command may have left an unfinished line on the descriptor.
report_cut_off() {
  local names
  names=$(sed -n 's/^cut_off //p' records)
  printf '\n{"unfinished": "%s: %s; %s"}\n' \
    'killed the background processes that were still running when the command ended' \
    "${names//[^[:alnum:] _.,:()-]/?}" "use 'wait' to wait for them$background_advice" >&4
}

# Waits for the client's last output, and sets `status` to its exit status.
await_client() {
  await "$output_receiver"
  await "$client"
  kill -USR1 "$feeder" || true
} 2>/dev/null

# Waits for a background process despite trapped signals, and sets `status` to its exit status.
await() {
  until wait "$1"; do kill -0 "$1" 2>/dev/null || break; done
  status=0
  wait "$1" || status=$?
}
