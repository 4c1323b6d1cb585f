# shellcheck shell=sh disable=SC2016,SC2154
# Finds a command's processes on an SSH host. `su -` and `sudo` change the user, the environment and the
# session, and /proc may hide other users, so no single sign is enough.
#
# The file $folder/session has a line "BOOT PID START" for each known leader of a session. The first line is
# the command's. It continues with the session of the launcher's own processes, and any audit session.

# stat_field PID NUMBER: prints a field of /proc/PID/stat, as proc(5) numbers them.
stat_field() {
  read -r line <"/proc/$1/stat" && echo "${line##*) }" | cut -d' ' -f$(($2 - 2))
}

# Prints the kernel's audit session, which all descendants inherit, but only if it belongs to this
# connection alone. A server that somebody started by hand can share that person's session.
own_audit_session() {
  audit=$(cat /proc/self/sessionid) && [ "$audit" != 4294967295 ] || return 0
  oldest=$$
  while :; do
    parent=$(stat_field $oldest 4) && other=$(cat "/proc/$parent/sessionid") || return 0
    [ "$other" = "$audit" ] || break
    oldest=$parent
  done
  case $oldest:$(tr -d '\0' <"/proc/$oldest/cmdline") in
    $$:* | *:sshd*': '*' [priv]'* | *:sshd*': '*@notty*) echo "$audit" ;;
  esac
}

# Sets $audit. If the server has not started an audit session, as it does with PAM, any user may start one.
enter_audit_session() {
  if [ "$(cat /proc/self/loginuid)" = 4294967295 ] &&
    printf %s "${SUDO_UID:-$(id -u)}" >/proc/self/loginuid; then
    audit=$(cat /proc/self/sessionid)
  else
    audit=$(own_audit_session)
  fi
}

# Prints the environment files that contain the launch ID. Kept processes no longer count once the attempt's
# directory is gone.
marked_environments() {
  mark="CARILLON_LAUNCHED=$id"
  [ ! -d "$folder" ] || mark="CARILLON_LAUNCHED=(keep-)?$id"
  if printf 'a\0b' | grep -q b; then
    grep -lsE "$mark" /proc/[0-9]*/environ
  else
    # The grep of BusyBox stops at the first NUL.
    strings -f /proc/[0-9]*/environ | grep -E "$mark"
  fi
}

# Prints the live processes that have the command's audit session, session or launch ID, and their
# descendants. It records their sessions, because a child loses its parent when that is killed.
# Fails if it could not read the process table.
processes() {
  {
    grep -s "^$boot " "$folder/session"
    marked_environments
    LC_ALL=C grep -s '' /proc/[0-9]*/sessionid /proc/[0-9]*/stat /proc/self/stat
  } | LC_ALL=C awk -v boot="$boot" -v file="$folder/session" '
    $1 == boot {
      if (NR == 1) { began = $3; helpers = $4; own_audit = $5 }
      leader[$2] = $3
      next
    }
    { split($0, path, "[/:]"); pid = path[3] }
    pid == "self" { is_complete = 1; next }
    path[4] == "environ" { ours[pid] = 1 }
    path[4] == "sessionid" { audit[pid] = path[5] }
    path[4] == "stat" {
      sub(/.*\) /, "")
      parent[pid] = $2; session[pid] = $4; start[pid] = $20
      is_live[pid] = ($1 != "Z" || $18 > 1)
    }
    function belongs(pid, first) {
      if (parent[pid] in ours) return 1
      first = session[pid]
      if (own_audit) return audit[pid] == own_audit && first != helpers && start[pid] >= began
      # If another process has the ID of a leader, the session of that leader has ended.
      return (first in ours) || ((first in leader) && (!(first in start) || start[first] == leader[first]))
    }
    END {
      do {
        added = 0
        for (pid in parent) if (!(pid in ours) && belongs(pid)) ours[pid] = added = 1
      } while (added)
      for (pid in ours) if (is_live[pid]) {
        printf "%s ", pid
        if (began && !own_audit && session[pid] == pid && !(pid in leader)) print boot, pid, start[pid] >>file
      }
      exit !is_complete
    }'
} 2>/dev/null

# within SECONDS COMMAND...: fails if the command has not ended in time. The command reads descriptor 3.
# The `timeout` of BusyBox would start a session, and so look like a process of the job.
within() (
  sleep "$1" >/dev/null &
  timer=$!
  shift
  { "$@" <&3; kill -s KILL $timer; } &
  wait $timer || exit 0
  kill -s KILL $!
  exit 1
) 2>/dev/null

discard() { while read -r _; do :; done; }

# has_writer PIPE SECONDS: whether any process, visible or not, keeps one of the command's named pipes open.
has_writer() (
  [ -p "$folder/$1" ] || exit
  # shellcheck disable=SC2094  # Without a writer, opening the pipe would block.
  exec 5<>"$folder/$1" 3<"$folder/$1" 5>&-
  ! within "$2" discard
)

hides_processes() { [ ! -r /proc/1/stat ]; }

# exists PID|-GROUP: the error of `kill` reveals even a process that /proc hides.
exists() { ! (LC_ALL=C && kill -0 "$1") 2>&1 | grep -q 'No such process'; }

# If systemd has given this login a control group, records the file that lists its members, and those that
# precede the command.
record_scope() {
  scope=$(grep "^0::.*/session-${XDG_SESSION_ID:-}.scope\$" /proc/self/cgroup) || return 0
  for root in /sys/fs/cgroup /sys/fs/cgroup/unified; do
    members=$root${scope#0::}/cgroup.procs
    [ ! -r "$members" ] || { echo "$members" && cat "$members"; } >"$folder/scope"
  done
}

# Whether the command's process group or the login's control group has a member that /proc hides.
has_hidden_member() {
  hides_processes && read -r its_boot group _ <"$folder/session" && [ "$its_boot" = "$boot" ] || return
  ! exists "-$group" || return 0
  read -r members <"$folder/scope" || return
  for pid in $(grep -vxFf "$folder/scope" "$members"); do
    [ -r "/proc/$pid/stat" ] || ! exists "$pid" || return 0
  done
  return 1
} 2>/dev/null

find_left() {
  # One pass can miss a process that forks and exits meanwhile, as a daemon does.
  for _ in 1 2; do
    left=$(processes) && [ -z "$left" ] || return 0
  done
  has_hidden_member || has_writer witness 1
}

# /proc may hide a member of the command's process group.
find_cut_off() {
  read -r _ leader _ <"$folder/session" || return
  keep_in_session "$leader" || { hides_processes && exists "-$leader"; }
}
