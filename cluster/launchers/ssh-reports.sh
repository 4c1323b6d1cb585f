# shellcheck shell=sh disable=SC2154
# Collects a command's result, events and outputs on an SSH host.
#
# The command's descriptors 3 and 4 are pipes, as on a worker, because opening /dev/fd/4 would truncate a
# file. This shell keeps the pipes and the outputs open as its descriptors 4 to 6, because systemd may clear
# /dev/shm when the user logs out of another session.

is_progress() {
  case $1 in *'"name"'*) false ;; *'"progress":'* | *'"progress" :'*) ;; *) false ;; esac
}

# Succeeds at most five times per second, so that frequent reports do not slow the command down.
may_send_progress() {
  read -r now _ </proc/uptime
  [ "${now%.*}" = "$second" ] || second=${now%.*} count=0
  [ $((count += 1)) -le 5 ]
}

# read_report KIND: sends progress at once, and prints the other lines as records, up to a mark. It drops
# whatever follows 16 MiB, which is more than a worker accepts.
read_report() {
  size=0 second='' unsent=''
  while IFS= read -r line && [ "$line" != "end-$id" ]; do
    if [ "$1" = events ] && is_progress "$line"; then
      unsent=$line
      may_send_progress && record_live progress "$line" && unsent=''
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

watch_outputs() {
  exec >/dev/null 3<&- 7>&-
  while (exec 8>&- && exec sleep 1) && kill -0 $$; do send_outputs; done
}

# shellcheck disable=SC2094  # Each pipe is first opened in both directions, so that no opening blocks.
open_reports() {
  watch_outputs &
  watcher=$!
  exec 6<>"$folder/events" 4>"$folder/events" 6<"$folder/events"
  collect events &
  events_collector=$!
  exec 6<>"$folder/result" 5>"$folder/result" 6<"$folder/result"
  collect result &
  result_collector=$!
  exec 6<>"$folder/outputs"
}

# Sends the reports one after the other, and fails if one of them is lost.
close_reports() {
  kill "$watcher"
  wait "$watcher"
  printf '\nend-%s\n' "$id" >&4
  wait "$events_collector"
  events_status=$?
  printf '\nend-%s\n' "$id" >&5
  wait "$result_collector" && [ $events_status = 0 ] || return
  [ -e "$folder/outputs" ] || record_lines outputs <&6
}
