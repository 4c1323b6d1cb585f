# shellcheck shell=bash
# Functions for the steps of the admin pod. Secrets pass through files and pipes, never through arguments.
set -euo pipefail
shopt -s inherit_errexit
umask 077
cd "$WORK"

fail() { echo "$*" >&2; exit 1; }

# fetch SECRET: writes the Secret's entries into the directory of that name, which is absent if the Secret is.
# An error ends the script, so that an unreachable API server is never mistaken for a missing Secret.
fetch() {
  local entries key value
  # shellcheck disable=SC2016  # this is a Go template
  entries=$(kubectl get secret "$1" --ignore-not-found \
    --output go-template='found{{range $key, $value := .data}}{{"\n"}}{{$key}} {{$value}}{{end}}')
  [ -n "$entries" ] || return 0
  mkdir -p "$1"
  echo "$entries" | tail -n +2 | while read -r key value; do echo "$value" | base64 --decode >"$1/$key"; done
}

# store create|replace SECRET: stores the files in the directory of that name.
# The Secret gets no labels, because deployment tools delete unknown objects that have their release's labels.
store() {
  kubectl create secret generic "$2" --from-file "$2" --dry-run=client --output json |
    kubectl "$1" --validate=false --filename - >/dev/null
  echo "$1d the Secret $2"
}
