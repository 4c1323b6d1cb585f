# shellcheck shell=sh disable=SC2154
# Collects a command's result, events and outputs on an SSH host.
#
# This shell keeps the pipes and the outputs open as its descriptors 4 to 6, because systemd may clear /dev/shm
# when the user logs out of another session.

watch_outputs() {
  exec >/dev/null 3<&- 7>&-
  while (exec 8>&- && exec sleep 1) && kill -0 $$; do send_outputs; done
}

open_reports() {
  watch_outputs &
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
