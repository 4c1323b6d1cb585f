# shellcheck shell=sh disable=SC2016,SC2154
# The part of the ssh launcher that runs on the remote host, after remote.sh, ssh-processes.sh and
# ssh-reports.sh.

# sudo clears TMPDIR, so the login's value arrives as an argument.
for base in "${1:-${TMPDIR:-/dev/shm}}" /dev/shm /tmp; do [ ! -w "$base" ] || break; done
folder=$base/carillon-$id
read -r boot </proc/sys/kernel/random/boot_id

check_host() {
  for tool in setsid mkfifo sleep awk grep cut tr; do
    command -v $tool >/dev/null && [ -e /proc/self/stat ] && continue
    echo "the host must run Linux and have the program $tool" >&2
    return 1
  done
}

# shellcheck disable=SC2086
signal() { kill -s "$1" $left 2>/dev/null; }

# Kills the command's processes, and fails if any remains.
end_all() {
  for delay in false false pause pause 'sleep 1'; do
    find_left || return 0
    signal KILL
    $delay
  done
  ! find_left
}

stop() {
  check_host && mark_stopped || return
  # shellcheck disable=SC3067  # Every shell on Linux has -O.
  if [ ! -O "$folder" ] && [ -e "$folder" ]; then
    echo "$folder belongs to another user" >&2
    return 1
  elif ! end_all || has_writer stdout 3 || has_writer stderr 3; then
    echo "$(id -un) cannot kill these processes: $(name_left); end them on the host, and use the option" \
      "'become' instead of sudo or su" >&2
    return 1
  fi
  rm -rf "$folder"
  echo stopped
}

# Without a known host key, the same name or address may lead another worker to another machine.
stop_if_known() {
  if [ ! -e "$folder" ] && ! is_stopped; then
    echo "the host has no trace of it, and may be another machine for this worker: set the option host_key," \
      "or start the original worker" >&2
    return 1
  fi
  stop
}

# answer FUNCTION: marks each line that the function prints, because the login may add its own output.
answer() { "$1" 2>&1 | while read -r line; do printf 'answer-%s %s\n' "$id" "$line"; done; }

copy_word() { read -r word && echo "$word"; }

# Ends the command when the launcher's connection closes or is silent for a minute.
guard() {
  while word=$(within 60 copy_word) && [ -n "$word" ]; do
    if [ "$word" = term ] && ! is_interrupted && left=$(processes) && [ -n "$left" ]; then
      true >"$folder/interrupted"
      signal TERM
      kill -s USR1 "$watcher"
    fi
  done
  stop
}

# Copies the command's output to the connection. Kept processes must neither hold the connection open nor
# die of SIGPIPE, so their output is discarded after a mark.
relay() {
  exec 3<&0 4>&- 5>&- 6>&- 7>&- 8>&-
  [ "$background" = keep ] || exec cat
  while IFS= read -r line && [ "$line" = "${line%"kept-$id"}" ]; do printf '%s\n' "$line"; done
  printf %s "${line%"kept-$id"}"
  cat <&3 >/dev/null &
}

# Sends the mark to the relays. Their pipes are opened through /proc, because systemd may have cleared /dev/shm.
release_relays() {
  for pid in $relays; do
    [ "$(stat_field "$pid" 4)" != $$ ] || echo "kept-$id" 1<>"/proc/$pid/fd/0"
  done
}

# Runs the command in a new session. Nothing is written to the pipe `witness`: the command's processes only
# inherit it.
start_command() (
  exec >"$folder/stdout" 2>"$folder/stderr" 9<>"$folder/witness" 3<&- 4>&- 5>&- 6>&- 7>&- 8>&-
  # `stop` sees the open pipes from now on.
  ! has_stop_mark -d || exit
  set -- "$folder" "$boot" "$(stat_field $$ 6) $audit"
  restore_login
  exec setsid sh -c 'echo "$2 $$ $(cut -d" " -f22 /proc/$$/stat) $3" >"$1/session" && . "$1/start"' \
    sh "$@" 3>>"$1/result" 4>>"$1/events"
)

# prepare SCRIPT
prepare() {
  check_host || return
  ! has_stop_mark -d || { echo "the attempt has already been stopped" >&2; return 1; }
  mkdir -m 700 "$folder" || return
  printf '%s\n' "$1" >"$folder/start" && (cd "$folder" && mkfifo stdout stderr witness result events) && return
  rm -rf "$folder"
  return 1
}

# run SCRIPT
run() {
  exec 3<&0 7>&2
  record ready
  prepare "$1" || { record end '69 clean'; return; }
  exec 2>/dev/null
  [ -z "${SUDO_UID:-}" ] || cd || cd / || return
  enter_audit_session
  ! hides_processes || record_scope
  trap : PIPE HUP
  open_reports
  (exec >/dev/null 4>&- 5>&- 6>&- 7>&- 8>&- && guard) &
  guard=$!
  (exec <"$folder/stdout" && relay) &
  relays=$!
  (exec <"$folder/stderr" >&7 && relay) &
  relays="$relays $!"
  start_command
  status=$?
  settle
  [ "$state" != left ] || ! end_all || state=clean
  [ "$background" != keep ] || [ "$state" = left ] || release_relays
  # shellcheck disable=SC2086
  if [ "$state" = left ] || is_stopped; then kill $relays; else wait $relays; fi
  kill $guard
  # The status of a command that `stop` has killed says nothing about the job.
  if ! close_reports || is_stopped; then stop >/dev/null; return 69; fi
  report_end $status "$state"
  [ "$state" = left ] || rm -rf "$folder"
}
