# shellcheck shell=sh disable=SC2154
# The first process of a container, after remote.sh. The launcher defines `start`, which becomes the command.
# When this process exits, the kernel kills all others.

folder=/dev/shm/carillon

find_left() {
  left=''
  # A container that shares the host's process IDs would list the host's processes.
  [ $$ = 1 ] || return
  # One pass can miss a process that forks and exits meanwhile, as a daemon does.
  for _ in 1 2; do
    for file in /proc/[0-9]*/stat; do
      read -r pid line <"$file" || continue
      # The parent is 0 for this process, and for those of `podman exec`.
      case ${line##*) } in Z* | ?' 0 '*) continue ;; esac
      [ "$pid" = "$guard" ] || left="$left $pid"
    done
    [ -z "$left" ] || return 0
  done
  return 1
}

# A shell makes its background commands ignore SIGINT, and runs no trap while it waits for any other.
# The command therefore runs in the foreground, and SIGTERM arrives as a line on standard input.
guard() {
  trap '' TERM
  read -r _ || return
  true >"$folder/interrupted"
  # -1 includes other sessions, but is safe only if the container has its own process IDs.
  if [ $$ = 1 ]; then kill -TERM -1; else kill -TERM 0; fi
  while read -r _; do :; done
}

is_out_of_memory() {
  for file in /sys/fs/cgroup/memory.events /sys/fs/cgroup/memory/memory.oom_control; do
    while read -r name count; do
      [ "$name" != oom_kill ] || [ "$count" = 0 ] || return 0
    done <$file
  done
  return 1
}

run() {
  mkdir -m 700 $folder || return
  exec 7<&0 2>/dev/null
  trap : TERM
  guard <&7 &
  guard=$!
  (exec 2>&8 7<&- 8>&- && start $folder)
  status=$?
  settle
  ! is_out_of_memory || record out_of_memory
  report_end $status "$state"
  trap 'trap : TERM; kill -s TERM 0' TERM
  while [ "$state" = kept ] && find_left; do sleep 1; done
  return $status
}
