# shellcheck shell=sh disable=SC2154
# Turns a command's result and events into records, in a container or on an SSH host.
#
# The command's descriptors 3 and 4 are pipes, as on a worker, because opening /dev/fd/4 would truncate a file.

is_progress() {
  case $1 in *'"name"'*) false ;; *'"progress":'* | *'"progress" :'*) ;; *) false ;; esac
}

# Succeeds at most five times per second, so that frequent reports do not slow the command down.
may_send_progress() {
  read -r now _ </proc/uptime
  [ "${now%.*}" = "$second" ] || second=${now%.*} count=0
  [ $((count += 1)) -le 5 ]
}

# Sends the progress line that the collector has held back, once the second in which it arrived is over. The
# collector cannot do that itself, because `read` has no timeout. Reading twice detects a concurrent write.
send_held_progress() {
  read -r now _ </proc/uptime
  { IFS= read -r held <"$folder/progress" && IFS= read -r again <"$folder/progress"; } 2>/dev/null || return 0
  [ "$held" = "$again" ] && [ "${held%% *}" != "${now%.*}" ] && [ "$held" != "${sent_progress:-}" ] || return 0
  record_live held "${held#* }" && sent_progress=$held
}

# Sends what has changed since the last call.
send_live_reports() { send_outputs; send_held_progress; }

# await_next_reports TEST: waits for a second or for a trapped signal, unless the test succeeds. A command that
# was asked to stop may be killed at any moment, so its outputs are then sent more often.
await_next_reports() {
  if [ -e "$folder/interrupted" ]; then (exec 8>&- && sleep 0.05 || sleep 1); return; fi
  sleep 1 8>&- &
  "$@" || wait $!
  kill -s KILL $! && wait $!
}

# read_report KIND: sends progress at once, and prints the other lines as records, up to a mark. It drops
# whatever follows 16 MiB, which is more than a worker accepts.
read_report() {
  size=0 second='' unsent=''
  while IFS= read -r line && [ "$line" != "end-$id" ]; do
    if [ "$1" = events ] && is_progress "$line"; then
      if may_send_progress; then
        [ -z "$unsent" ] || true 2>/dev/null >"$folder/progress"
        unsent=''
        record_live progress "$line" || unsent=$line
      else
        unsent=$line
        printf '%s %s\n' "$second" "$line" 2>/dev/null >"$folder/progress"
      fi
    elif [ -n "$line" ] && [ $size -lt 16777216 ]; then
      size=$((size + ${#line} + 1))
      record "$1" "$line" 8>&1
    fi
  done
  [ -z "$unsent" ] || record events "$unsent" 8>&1
}

# collect KIND: holds back the records from the pipe on descriptor 6 until the log has ended.
collect() {
  exec <&6 >/dev/null 3<&- 4>&- 5>&- 7>&-
  trap '' PIPE
  records=$(read_report "$1") || exit
  [ -z "$records" ] || printf '%s\n' "$records" >&8 || exit
  exec 8>&-
  if [ "$background" = keep ]; then cat <&6 & fi
}

# start_collectors EVENTS_PIPE RESULT_PIPE: opens the pipes for writing, as descriptors 4 and 5.
# shellcheck disable=SC2094  # Each pipe is first opened in both directions, so that no opening blocks.
start_collectors() {
  exec 6<>"$1" 4>"$1" 6<"$1"
  collect events &
  events_collector=$!
  exec 6<>"$2" 5>"$2" 6<"$2"
  collect result &
  result_collector=$!
  exec 6<&-
}

# Sends the events and then the result, and fails if either is lost.
end_collectors() {
  printf '\nend-%s\n' "$id" >&4
  wait "$events_collector"
  events_status=$?
  printf '\nend-%s\n' "$id" >&5
  wait "$result_collector" && [ $events_status = 0 ]
}
