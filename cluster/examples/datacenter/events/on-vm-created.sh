#!/bin/sh
# Records a new machine. The event arrives on standard input: {"event": …, "key": …, "payload": {…}}.
# The script needs only sh and sed. It accepts only safe characters in each field, so that it can print the
# values as JSON without escaping them.
set -eu

event=$(tr -d '\n')
field() {
  printf '%s' "$event" | sed -n 's/.*"payload" *: *{[^}]*"'"$1"'" *: *"\([A-Za-z0-9._-]*\)".*/\1/p'
}
name=$(field name)
site=$(field site)
rack=$(field rack)
address=$(field address)
if [ -z "$name" ]; then
  echo "invalid event: payload.name is required, and may contain only letters, digits and . _ -" >&2
  exit 2
fi

echo "$name is new in $site, rack $rack, at $address"
printf '{"name":"cmdb.updated","key":"%s","payload":{"name":"%s","site":"%s","rack":"%s"}}\n' \
  "$name" "$name" "$site" "$rack" >&"${CARILLON_EVENTS_FD:-1}"
printf '{"written":"%s"}\n' "$name" >&"${CARILLON_RESULT_FD:-1}"
