# shellcheck shell=sh disable=SC2154
# Functions that run beside the command, in a container or on an SSH host. The launcher defines $id and
# $background. The script that follows defines $folder, `while_waiting`, `find_left`, which sets $left to
# the IDs of the command's processes and fails if none is left, and `find_cut_off`, which reduces $left to those
# in the command's session and fails likewise.

restore_login() {
  unset LC_ALL
  # bash lists read-only variables too, and `command` keeps their errors from ending the shell.
  command eval "$carillon_login" 2>/dev/null
}

# record KIND [TEXT]: sends a marked line to the launcher. Descriptor 8 is the stream for records.
record() { printf '\036record-%s %s %s\n' "$id" "$1" "${2:-}" >&8; }

# record_lines KIND: sends each line of standard input. Nothing else may write to the stream meanwhile.
record_lines() { while IFS= read -r line || [ -n "$line" ]; do record "$1" "$line"; done; }

# record_live KIND LINE: sends a line while the command is running. Only a short write is atomic, so a long
# line travels in pieces, which the command's output cannot split.
record_live() {
  rest=$2 piece='????????????????????????????????'
  piece=$piece$piece$piece$piece
  # shellcheck disable=SC2295  # $piece is a pattern.
  while after=${rest#$piece} && [ "$after" != "$rest" ]; do
    record "live-$1" "+${rest%"$after"}" || return
    rest=$after
  done
  record "live-$1" ".$rest"
}

# Sends the complete lines of a step's outputs if they have changed. A cleanup step needs them even if the
# command is killed or the connection is lost. A worker accepts 4 KiB.
send_outputs() {
  [ -s "$folder/outputs" ] || return 0
  set --
  size=0
  while IFS= read -r line && [ $((size += ${#line} + 1)) -le 4096 ]; do
    set -- "$@" "$line"
  done <"$folder/outputs"
  [ "$*" != "${sent_outputs:-}" ] && record live-outputs '<' || return 0
  for line; do record_live outputs "$line" || return; done
  record live-outputs '>' && sent_outputs=$*
}

# report_end STATUS clean|kept|left
report_end() {
  [ ! -f "$folder/outputs" ] || record_lines outputs <"$folder/outputs"
  [ -z "${cut_off:-}" ] || record cut_off "$cut_off"
  record end "$1 $2"
}

# A `run` may still be on its way when `stop` is called. `stop` leaves a mark and then looks for the command,
# while `run` makes itself visible and then looks for the mark, so at least one of them notices the other.
# The mark has several copies, because systemd may clear /dev/shm at a logout, and a disk may be full.
mark_stopped() {
  for place in /dev/shm /var/tmp "${base:-/dev/shm}"; do
    find "$place/" -maxdepth 1 -name 'carillon-*.stopped' -mtime +6 -exec rmdir {} + || true
    mkdir -p "$place/carillon-$id.stopped" || true
  done 2>/dev/null
  has_stop_mark -d || { echo "cannot write to /dev/shm or /var/tmp" >&2; return 1; }
}

# has_stop_mark TEST
has_stop_mark() {
  for place in /dev/shm /var/tmp "${base:-/dev/shm}"; do
    ! test "$1" "$place/carillon-$id.stopped" || [ -L "$place/carillon-$id.stopped" ] || return 0
  done
  return 1
}

# Anybody's mark prevents the start, but another user must not change how a running command ends.
is_stopped() { has_stop_mark -O; }

pause() { sleep 0.2 || sleep 1; }

# Prints the first ten processes of $left with their names.
name_left() {
  count=0 names=''
  for pid in $left; do
    [ $((count += 1)) -le 10 ] || { names="$names, ..." && break; }
    read -r name 2>/dev/null <"/proc/$pid/comm" && names="$names, $name ($pid)"
  done
  names=${names#, }
  printf '%s\n' "${names:-(not visible to this user)}"
}

# session_of PID: sets $session.
session_of() {
  read -r line <"/proc/$1/stat" || return
  # shellcheck disable=SC2086
  set -- ${line##*) }
  session=$4
}

# keep_in_session ID: removes the processes of other sessions from $left, and fails if none remains.
keep_in_session() {
  all=$left left=''
  for pid in $all; do ! session_of "$pid" || [ "$session" != "$1" ] || left="$left $pid"; done
  [ -n "$left" ]
}

# Sets $now in hundredths of a second, and $written to the number of bytes that $left have written.
measure() {
  read -r now _ </proc/uptime
  now=$((${now%.*} * 100 + 1${now#*.} - 100)) written=0
  for pid in $left; do
    { read -r _ && read -r _ bytes; } <"/proc/$pid/io" && written=$((written + bytes))
  done
}

# Waits until the remaining processes have written nothing for two seconds, but for at most ten.
# Fails if they have all exited.
outlast_grace() {
  measure
  deadline=$((now + 1000)) before=''
  while [ $now -lt $deadline ] && ! is_stopped; do
    [ "$written" = "$before" ] || before=$written quiet_until=$((now + 200))
    [ $now -lt "$quiet_until" ] || break
    pause
    find_left || return 1
    measure
  done
}

is_interrupted() { [ -e "$folder/interrupted" ] || is_stopped; }

# Treats the processes that outlive the command as a worker does, and sets $state to clean, kept, or left
# if the caller must kill them. $cut_off names those that fail the attempt, because they have not detached
# themselves. Notes go to standard output, where they do not replace the command's error.
# shellcheck disable=SC2034
settle() {
  state=clean cut_off=''
  find_left || return 0
  if [ "$background" = keep ] && ! is_interrupted; then
    pause
    find_left || return 0
    state=kept
    echo "these background processes keep running, and their further output is discarded: $(name_left)"
    return
  elif [ "$background" = wait ] && ! is_interrupted; then
    echo "waiting for these background processes: $(name_left)"
    until is_interrupted; do
      sleep 1
      while_waiting
      find_left || return 0
    done
  fi
  outlast_grace || return 0
  state=left hint=' (to keep such processes, set keepBackground on the job or the step)'
  is_interrupted || cut_off=$(find_cut_off && name_left)
  ! is_interrupted && [ -z "${is_in_pod:-}$cut_off" ] || hint=''
  echo "killing these processes, which were left running: $(name_left)$hint"
}
