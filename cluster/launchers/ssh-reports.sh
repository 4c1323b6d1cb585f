# shellcheck shell=sh disable=SC2154
# Collects a command's result, events and outputs on an SSH host.
#
# This shell keeps the pipes and the outputs open as its descriptors 4 to 6, because systemd may clear /dev/shm
# when the user logs out of another session.

# USR1 makes this process send the reports at once. The trap ends the pause, because `wait` misses a signal that
# arrives just before it.
watch_reports() {
  trap 'kill -s KILL $!' USR1
  exec >/dev/null 3<&- 7>&-
  while kill -0 $$; do
    await_next_reports is_interrupted
    send_live_reports
  done
}

# The watcher goes on sending the reports while `settle` waits.
while_waiting() { :; }

open_reports() {
  watch_reports &
  watcher=$!
  start_collectors "$folder/events" "$folder/result"
  exec 6<>"$folder/outputs"
}

# Sends the reports one after the other, and fails if one of them is lost.
close_reports() {
  kill "$watcher"
  wait "$watcher"
  end_collectors || return
  [ -e "$folder/outputs" ] || record_lines outputs <&6
}
