# shellcheck shell=sh disable=SC2016,SC2154
# The part of the ssh launcher that runs on the remote host. The launcher defines $id and send_outputs.

base=${TMPDIR:-/dev/shm}
[ -w "$base" ] || base=/tmp
folder=$base/carillon-$id

# Prints the command's live processes: those of its session, and those that have left the session but
# still have its launch ID in their environment.
processes() {
  grep -lsF "CARILLON_LAUNCHED=$id" /proc/[0-9]*/environ | cut -d/ -f3
  # shellcheck disable=SC3067  # every shell on Linux has -O
  [ -O "$folder" ] && [ -s "$folder/session" ] && read -r boot session start <"$folder/session" &&
    [ "$boot" = "$(cat /proc/sys/kernel/random/boot_id)" ] || return 0
  # If another process has the leader's ID, the session has ended.
  cat /proc/[0-9]*/stat 2>/dev/null | awk -v session="$session" -v start="$start" '
    { pid = $1; sub(/.*\) /, "") }
    pid == session && $20 != start { reused = 1 }
    $4 == session && $1 != "Z" { found = found pid "\n" }
    END { if (!reused) printf "%s", found }'
}

# signal NAME: fails if no process is left.
signal() {
  left=$(processes | sort -u | tr '\n' ' ')
  [ -n "$left" ] || return 1
  # shellcheck disable=SC2086
  kill -s "$1" $left 2>/dev/null || true
}

end_all() {
  for pause in 0 0 0 1 1 1 2 0; do
    signal KILL || { rm -rf "$folder"; return 0; }
    sleep $pause
  done
  echo "cannot kill these processes on $(uname -n): $left" >&2
  return 1
}

# A `run` may still be on its way. `stop` leaves a mark and then looks for processes, while `run` records
# its session and then looks for the mark, so at least one of them notices the other.
stop() {
  find "$base/" -maxdepth 1 -name 'carillon-*.stopped' -mtime +0 -exec rmdir {} + 2>/dev/null
  mkdir -p "$folder.stopped"
  end_all && [ -d "$folder.stopped" ]
}

# Ends the command when the launcher's connection closes or is silent for a minute.
guard() {
  last=
  while word=$(timeout 60 sh -c 'read -r word && echo "$word"'); do
    if [ "$word" = term ] && [ "$last" != term ]; then signal TERM && last=term; fi
  done
  stop
}

# run SCRIPT
run() {
  echo "started-$id"
  for tool in setsid timeout awk grep cut sort tr; do
    command -v $tool >/dev/null && [ -e /proc/self/stat ] && continue
    echo "ssh launcher: the remote host must run Linux and have the program $tool" >&2
    return 69
  done
  mkdir -m 700 "$folder" || return 69
  printf '%s\n' "$1" >"$folder/start" || { rm -rf "$folder"; return 69; }
  trap : PIPE HUP
  exec 3<&0 4>&2 2>/dev/null
  guard <&3 >/dev/null 4>&- &
  setsid sh -c 'exec 2>&4 3<&- 4>&-
    echo "$(cat /proc/sys/kernel/random/boot_id) $$ $(cut -d" " -f22 /proc/$$/stat)" >"$1/session" &&
      [ ! -e "$1.stopped" ] && . "$1/start"' sh "$folder"
  status=$?
  send_outputs "$folder"
  kill $!
  # After status 255, the launcher does not assume that everything has ended.
  end_all 2>&4 || status=255
  return $status
}
