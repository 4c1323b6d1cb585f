# shellcheck shell=sh
# Service helpers shared by the installers, carillon-start, carillon-join and the systemd units.

config=/etc/carillon/clusterd.json
apparmor_profile=/etc/apparmor.d/carillon

has_systemd() { [ -d /run/systemd/system ]; }

# as_user USER COMMAND…: runs the command without the caller's environment. Root uses it for every file in a
# service's directories, where it must not follow a link.
as_user() (
  cd /
  account=$1
  shift
  setpriv --reuid="$account" --regid="$(id -g "$account")" --init-groups --reset-env "$@"
)

# as_node COMMAND…: runs the command as the node's user, with the unit's groups and environment.
as_node() (
  cd /
  variables='' groups=$(id -G carillon | tr ' ' ,)
  if has_systemd; then
    for group in $(systemctl show --property=SupplementaryGroups --value carillon.service); do
      groups=$groups,$(getent group "$group" | cut -d: -f3)
    done
    variables=$(systemctl show --property=Environment --value carillon.service)
  fi
  # systemctl quotes them for a shell.
  eval "set -- $variables \"\$@\""
  setpriv --reuid=carillon --regid=carillon --groups="$groups" env -i "$@"
)

# check_node [FLAG…]: succeeds if the node would start. On failure, clusterd prints the reason.
# shellcheck disable=SC2120 # postinst gives no flags.
check_node() { as_node /usr/bin/clusterd check --config "$config" "$@" >/dev/null; }

# A ticket is redeemed into a staging directory, so that a refused one leaves a running service alone. The
# directory is named after the ticket's hash, so that a repeated command continues with the same private key.
# The ticket itself is only ever in a variable and a pipe.
read_ticket() {
  ticket=$(cat)
  mark=$(printf '%s' "$ticket" | sha256sum | cut -c 1-16)
}

# is_enrolled USER DATA: succeeds if the certificates in the data directory come from this ticket.
is_enrolled() { as_user "$1" test -e "$2/pki/enrolled-$mark"; }

# prepare_staging USER: creates the directory for this ticket, and deletes that of an earlier one.
prepare_staging() {
  staging=/var/lib/carillon-enrolment/$1-$mark
  install -d -m 0711 "${staging%/*}"
  for other in "${staging%-*}"-????????????????; do [ "$other" = "$staging" ] || rm -rf "$other"; done
  install -d -m 0700 -o "$1" -g "$1" "$staging"
}

# install_enrolment USER DATA: replaces the certificates of a stopped service with the staged ones.
install_enrolment() {
  # shellcheck disable=SC2016 # the inner shell expands them
  as_user "$1" sh -ec 'umask 022; mkdir -p "$2"; cd "$2"; rm -rf pki.new; cp -a "$1/pki" pki.new
    touch "pki.new/enrolled-$3"; sync -f .; rm -rf pki; mv pki.new pki; sync .' - "$staging" "$2" "$mark"
  discard_staging
}

discard_staging() {
  rm -rf "$staging"
  rmdir --ignore-fail-on-non-empty "${staging%/*}"
}

# end_attempts: runs after a service's main process has exited. Kills all processes left in the service's
# control group, except background processes that finished attempts were allowed to keep.
end_attempts() {
  group=$(sed -n 's/^0:://p' /proc/self/cgroup)
  # systemd runs this in a subgroup if the service's group is delegated, as it must be.
  case $group in */.control) ;; *) return 0 ;; esac
  top=/sys/fs/cgroup
  [ -e $top/cgroup.procs ] || top=$top/unified
  group=$top${group%/.control}
  # A process that is stuck in the kernel must not hold up the stop.
  for _ in $(seq 50); do
    for own in "$group"/carillon-main "$group"/carillon.*; do
      [ ! -e "$own/cgroup.kill" ] || echo 1 >"$own/cgroup.kill"
    done
    pids=$(cat "$group"/carillon-main/cgroup.procs "$group"/carillon.*/*/cgroup.procs 2>/dev/null)
    # Without cgroup.kill (Linux 5.14), background processes may have stayed in the service's own group.
    [ ! -e "$group/cgroup.kill" ] || pids="$pids $(cat "$group/cgroup.procs")"
    # shellcheck disable=SC2086 # one argument for each process
    set -- $pids
    [ $# -gt 0 ] || break
    kill -KILL "$@" 2>/dev/null
    sleep 0.1
  done
  # Background processes keep the group alive. systemd can start the next main process in it only if the
  # group has no controllers enabled for its children.
  for own in "$group"/carillon.* "$group"; do
    [ -e "$own/cgroup.subtree_control" ] || continue
    controllers=$(sed -E 's/[^ ]+/-&/g' "$own/cgroup.subtree_control")
    [ -z "$controllers" ] || echo "$controllers" >"$own/cgroup.subtree_control"
  done
}

# report_attempts UNIT: lists the attempts that a restart of the unit would interrupt. It reads the attempts'
# control groups, because a package script has no credentials for the cluster.
report_attempts() {
  group=$(systemctl show --property=ControlGroup --value "$1")
  [ -n "$group" ] || return 0
  attempts=$(grep -sHF ":$group/carillon." /proc/[0-9]*/cgroup | while IFS=: read -r file _ _ path; do
    # A job controls its environment, so only harmless characters are printed.
    job=$(grep -szE '^CARILLON_(JOB|EXECUTION)=' "${file%cgroup}environ" | sort -zr | cut -zd= -f2 |
      tr '\0' ' ' | tr -cd '[:alnum:] ._/-')
    job=${job% }
    echo "${path##*/} ${job:-~}"
  done | LC_ALL=C sort | awk '!seen[$1]++ {
    print "  " ($2 == "~" ? "a launcher, or a process for functions, which may be idle" : "job " $2 ", execution " $3)
  }')
  [ -n "$attempts" ] || return 0
  case $1 in
    carillon.service) advice="drain the member before a restart: see 'clusterctl member drain --help'" ;;
    *) advice="drain the worker before a restart: see 'clusterctl worker drain --help'" ;;
  esac
  echo "carillon: restarting $1 interrupts these attempts, unless they end within its drain time:
$attempts
  To let attempts finish, $advice." >&2
}

# last_words UNIT SINCE: prints the last lines that the unit has logged since the Unix time SINCE.
last_words() {
  journalctl --sync 2>/dev/null || true
  # Also match by PID, because the journal cannot determine the unit of a process that has already exited.
  journalctl --identifier "$(systemctl show --property=SyslogIdentifier --value "$1")" \
    --since "@$2" --lines 3 --output cat --quiet --no-pager \
    "_SYSTEMD_UNIT=$1" + "_PID=$(systemctl show --property=ExecMainPID --value "$1")" | sed 's/^/  /'
}

# install_apparmor_profile FILE: installs the profile only if the parser accepts it. Versions before AppArmor 4
# do not know the 'userns' rule, so apparmor.service would fail at every boot.
install_apparmor_profile() {
  if ! apparmor_parser --skip-kernel-load --skip-cache --quiet "$1" >/dev/null 2>&1; then
    remove_apparmor_profile
    return
  fi
  install -m 644 "$1" $apparmor_profile
  ! aa-enabled --quiet 2>/dev/null || apparmor_parser --replace --skip-read-cache $apparmor_profile ||
    echo "carillon: AppArmor could not load $apparmor_profile, so workers may be unable to create user namespaces" >&2
}

remove_apparmor_profile() {
  [ -e $apparmor_profile ] || return 0
  ! aa-enabled --quiet 2>/dev/null || apparmor_parser --remove $apparmor_profile 2>/dev/null || true
  rm -f $apparmor_profile
}
