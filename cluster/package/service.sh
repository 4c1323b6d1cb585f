# shellcheck shell=sh
# What carillon-start and the package's postinst both need to know about the service.

config=/etc/carillon/clusterd.json

has_systemd() { [ -d /run/systemd/system ]; }

# check_node [FLAG…]: whether the node would start, asked as its user and with the variables of its unit
# instead of the caller's. clusterd says why not.
# shellcheck disable=SC2120 # postinst gives no flags.
check_node() (
  cd /
  variables='' groups=$(id -G carillon | tr ' ' ,)
  if has_systemd; then
    for group in $(systemctl show --property=SupplementaryGroups --value carillon.service); do
      groups=$groups,$(getent group "$group" | cut -d: -f3)
    done
  fi
  ! has_systemd || variables=$(systemctl show --property=Environment --value carillon.service)
  # systemctl quotes them for a shell.
  eval "set -- $variables /usr/bin/clusterd check --config $config \"\$@\""
  setpriv --reuid=carillon --regid=carillon --groups="$groups" env -i "$@" >/dev/null
)

# last_words UNIT SINCE: the end of what the unit's program has logged since this second of the epoch.
last_words() {
  journalctl --sync 2>/dev/null || true
  journalctl --unit "$1" --identifier "$(systemctl show --property=SyslogIdentifier --value "$1")" \
    --since "@$2" --lines 3 --output cat --quiet --no-pager | sed 's/^/  /'
}
