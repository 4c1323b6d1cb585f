# shellcheck shell=sh disable=SC2154
# The first process of a container, after remote.sh. The launcher defines `start`, which becomes the command.
# When this process exits, the kernel kills all others.

# The launcher mounts a file system of its own there, which disappears with the container.
folder=/.carillon/files collectors='' is_stopped_from_outside='' is_in_pod=''

# A container that shares the host's process IDs would see the host's processes.
has_own_process_ids() { [ $$ = 1 ] || [ -n "$is_in_pod" ]; }

find_left() {
  left=''
  has_own_process_ids || return
  # One pass can miss a process that forks and exits meanwhile, as a daemon does.
  for _ in 1 2; do
    for file in /proc/[0-9]*/stat; do
      read -r pid line <"$file" || continue
      # The parent is 0 for this process, and for those of `podman exec`.
      case ${line##*) } in Z* | ?' 0 '*) continue ;; esac
      # In a pod, session 1 is that of the first process, which only waits.
      case $is_in_pod${line##*) } in 1?' 1 1 1 '*) continue ;; esac
      for collector in $collectors; do
        case "$pid ${line##*) }" in "$collector "* | "$pid "?" $collector "*) continue 2 ;; esac
      done
      case $pid in "$guard" | "$monitor" | "$sentinel") ;; *) left="$left $pid" ;; esac
    done
    [ -z "$left" ] || return 0
  done
  return 1
}

find_cut_off() { session_of $$ && keep_in_session "$session"; }

while_waiting() { send_live_reports; }

# Passes SIGTERM on, once. The command's own `kill 0` has reached the sentinel too, unlike an engine's signal.
interrupt() {
  trap : TERM
  true >"$folder/interrupted"
  # If the signal arrives just as bash reaps the sentinel, bash loses its status and would wait for ever.
  if kill -KILL "$sentinel"; then
    wait "$sentinel"
    [ $? != 137 ] || is_stopped_from_outside=1
  fi
  # -1 includes other sessions, but is safe only if the container has its own process IDs.
  if has_own_process_ids; then kill -TERM -1; else kill -TERM 0; fi
}

# The engine does not always forward the launcher's SIGTERM, so that also arrives as a line on standard input.
guard() {
  trap '' TERM
  while read -r _; do kill -TERM $$; done
}

# A shell makes its background commands ignore SIGINT, and runs no trap while it waits for any other.
# The command therefore runs in the foreground of a monitor, which detaches itself by killing its parent.
start_monitor() (
  trap : TERM
  read -r parent _ </proc/self/stat
  (
    trap : HUP INT QUIT TERM USR1 USR2
    read -r monitor _ </proc/self/stat
    echo "$monitor" >$folder/monitor
    kill -KILL "$parent"
    [ -e $folder/interrupted ] || (exec 2>&8 5>&- 7<&- 8>&- && set -- $folder && restore_login; start "$1")
    # An empty file can be created even if the command has filled the file system.
    true >$folder/status-$?
    kill -USR1 $$
  )
  # Without a further command, the shell might not fork for the monitor.
  exit
)

read_status() { for file in "$folder"/status-*; do [ -e "$file" ] && status=${file##*-}; done; }

# Sets $status. A command that was interrupted has not succeeded, whatever its exit code.
await_command() {
  read -r monitor <$folder/monitor
  while ! read_status && kill -0 "$monitor"; do
    send_live_reports
    await_next_reports read_status
  done
  read_status || status=137
  [ ! -e $folder/interrupted ] || status=143
}

is_out_of_memory() {
  for file in /sys/fs/cgroup/memory.events /sys/fs/cgroup/memory/memory.oom_control; do
    while read -r name count; do
      [ "$name" != oom_kill ] || [ "$count" = 0 ] || return 0
    done <$file
  done
  return 1
}

# Prints the ID of a process whose standard input is a new pipe. An image need not have mkfifo.
# shellcheck disable=SC2216
hold_pipe() {
  : | exec sleep 600 >/dev/null &
  echo $!
}

open_reports() {
  set -- "$(hold_pipe)" "$(hold_pipe)"
  # The collectors must survive the signals for the command, which can still report while it stops.
  trap '' HUP TERM USR1 USR2
  start_collectors "/proc/$1/fd/0" "/proc/$2/fd/0"
  trap - HUP TERM USR1 USR2
  kill -KILL "$@"
  collectors="$events_collector $result_collector"
  exec 3>&5
}

close_reports() {
  # A trapped signal would end the wait for a collector, and other output could split a record.
  trap '' TERM USR1 PIPE
  [ "$state" != left ] || for pid in $left; do kill -KILL "$pid"; done
  end_collectors
}

# run as-records|directly|never: the argument says how descriptors 3 and 4 reach the worker.
run() {
  mkdir -m 700 $folder || return
  [ "$1" != as-records ] || open_reports
  exec 7<&0 2>/dev/null
  sleep 2147483647 >/dev/null 3>&- 4>&- 5>&- 7<&- 8>&- &
  sentinel=$!
  trap interrupt TERM
  trap : USR1
  guard <&7 &
  guard=$!
  start_monitor
  await_command
  send_outputs
  was_cut_short=$is_stopped_from_outside
  settle
  # In this mode, the background processes are part of the work.
  [ "$background$is_stopped_from_outside" != wait1 ] || was_cut_short=1 status=143
  [ -z "$collectors" ] || close_reports || state=lost
  ! is_out_of_memory || record out_of_memory
  [ -z "$was_cut_short" ] || record interrupted
  # A lost report may have failed the attempt, so the exit code alone is not its outcome.
  [ "$state" != lost ] || return 69
  report_end "$status" "$state"
  while [ "$state" = kept ] && find_left; do sleep 1; done
  return "$status"
}
