# shellcheck shell=bash
# Nodes on loopback, for check, rolling and data/make: sourced, with $bin set. Data directories are named
# relative to the working directory, so that no path gets into them. Only what is started here is
# ever stopped, by its process id.

declare -A running=() # name: process id
prefix=()             # what starts a node, where it is not started by itself

# free_port P: whether nobody listens at P. Nobody is asked: the kernel's list says it.
free_port() {
  ! awk -v port=":$(printf '%04X' "$1")" '$4 == "0A" && substr($2, length($2) - 4) == port { found = 1 }
    END { exit !found }' /proc/net/tcp /proc/net/tcp6 2>/dev/null
}

# free_ports N: the first of N free ports in a row, from 7864 up (below are those of the archives).
free_ports() {
  local first=7864 port
  while :; do
    for ((port = first; port < first + $1; port++)); do
      free_port "$port" || { first=$((port + 1)); continue 2; }
    done
    echo "$first"
    return
  done
}

# launch NAME COMMAND...: in the background, out of reach of the terminal's Ctrl-C.
launch() {
  local name=$1
  shift
  setsid "$@" >>"$name.log" 2>&1 </dev/null &
  running[$name]=$!
  disown $!
}

# start_node NAME PORT [FLAG...]: its data is in ./NAME.
start_node() {
  launch "$1" "${prefix[@]}" nice "${bin:?}/clusterd" serve \
    --name "$1" --listen "127.0.0.1:$2" --data "$1" "${@:3}"
}

# await_voters ENDPOINTS N: until so many vote and one leads.
await_voters() {
  "$bin/clusterctl" member list --endpoint "$1" --wait-voters "$2" --timeout 90s >/dev/null
}

# halt SIGNAL NAME...: and waits for their end, 60 s at most. Its status is 1 where one had to be killed.
halt() {
  local signal=$1 name status=0 last
  shift
  for name; do kill "-$signal" "${running[$name]}" 2>/dev/null || true; done
  last=$((SECONDS + 60))
  for name; do
    while kill -0 "${running[$name]}" 2>/dev/null; do
      if [ "$SECONDS" -ge "$last" ]; then
        kill -KILL "${running[$name]}" 2>/dev/null || true
        status=1
      fi
      sleep 0.05
    done
    unset "running[$name]"
  done
  return "$status"
}

halt_all() { [ ${#running[@]} -eq 0 ] || halt "${1:-TERM}" "${!running[@]}"; }

# apart DIR: no variable, context file or login of the caller's own clusters counts from here on.
apart() {
  local variable
  for variable in "${!CARILLON_@}" "${!OTEL_@}"; do unset "$variable"; done
  export PYTHONUSERBASE=${PYTHONUSERBASE:-${HOME:-$1}/.local}
  export HOME=$1 XDG_CONFIG_HOME=$1/.config PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
  # Small files: the nodes lay their logs out ahead.
  export CARILLON_DISK_SEGMENT=9437184 CARILLON_DISK_RESERVE=1048576
}

# hide_machine SCRIPT [ARGUMENT...]: nodes and workers store the machine's name and boot ID. This restarts the calling
# script in private namespaces that have neutral ones, unless it already runs there.
hide_machine() {
  [ -z "${KIT_HAS_NAMESPACES:-}" ] || return 0
  if ! unshare --uts --mount true; then
    echo "${1##*/}: cannot create namespaces to hide this machine's name: run this as root" >&2
    exit 69
  fi
  KIT_HAS_NAMESPACES=yes exec unshare --uts --mount sh -ec '
    hostname kit
    file=$(mktemp)
    echo 00000000-0000-4000-8000-000000000000 >"$file"
    chmod 444 "$file"
    mount --bind "$file" /proc/sys/kernel/random/boot_id
    rm "$file"
    exec "$@"' sh "$@"
}

# show_surface: starts what surface/names.py asks, and sets $surface to its arguments. The second node
# has TLS, for the metrics about certificates.
show_surface() {
  local port at=127.0.0.1
  port=$(free_ports 5)
  "$bin/clusterctl" cert init pki --node "tls=$at" --days 3000 >/dev/null || return 1
  start_node plain "$port" --found --workers 1 --console "$at:$((port + 1))" --metrics "$at:$((port + 2))"
  start_node tls $((port + 3)) --found --tls-directory pki/tls --metrics "$at:$((port + 4))"
  # shellcheck disable=SC2034 # for the caller
  surface=("$bin" "$at:$port" "$at:$((port + 1))" "$at:$((port + 2)),$at:$((port + 4))")
}

# The parts that use data/scenario.py. Each has ten ports of its own, so that they can run at the same time.
# The archives name their ports, which go down from 7859, so add a new part at the end.
scenarios=(incidents people flows hosts bucket teams editions watching)

# scenario_port PART: prints the first of the part's ports, or fails if one of them is in use.
scenario_port() {
  local index first port
  for index in "${!scenarios[@]}"; do [ "${scenarios[index]}" != "$1" ] || break; done
  first=$((7850 - 10 * index))
  for ((port = first; port < first + 10; port++)); do
    free_port "$port" || { echo "port $port is in use"; return 1; }
  done
  echo $first
}

# start_single_node PORT [FLAG...]: starts the node n1 with its metrics on the next port, and waits until it is ready
# at the newest machine version that the build knows. After a failure, the last line of output says why.
start_single_node() {
  local metrics=$(($1 + 1)) page known get=(curl -sf -m 10 --noproxy '*') deadline=$((SECONDS + 120))
  # Without `nice`, because this node needs little CPU time, and would mostly wait for it on a busy machine.
  launch n1 "${prefix[@]}" "$bin/clusterd" serve --name n1 --listen "127.0.0.1:$1" --data n1 \
    --metrics "127.0.0.1:$metrics" "${@:2}"
  while kill -0 "${running[n1]}" 2>/dev/null && [ $SECONDS -lt $deadline ]; do
    page=$("${get[@]}" "http://127.0.0.1:$metrics/metrics") || true
    known=$(sed -nE 's/^carillon_build_info.*machine_version="([0-9]+)".*/\1/p' <<<"$page")
    if grep -qx "carillon_machine_version ${known:-none}" <<<"$page"; then
      ! "${get[@]}" "http://127.0.0.1:$metrics/readyz" >/dev/null || return 0
    fi
    sleep 0.1
  done
  echo "the node has exited, or is not ready at its newest machine version: $(tail -n 1 n1.log)"
  return 1
}

# find_tree: sets $tree to the source tree that contains $bin, or to / if there is none.
find_tree() {
  tree=$bin
  until [ -x "$tree/tools/cluster" ] || [ "$tree" = / ]; do tree=$(dirname "$tree"); done
}

# require_program VARIABLE DEFAULT ADVICE: exports the program's absolute path in VARIABLE, or exits with 69.
require_program() {
  local path
  if ! path=$(command -v "${!1:-$2}") || [ ! -x "$path" ]; then
    echo "${0##*/}: ${!1:-$2} is missing: $3" >&2
    exit 69
  fi
  export "$1=$(realpath -s "$path")"
}

# require PART...: finds what these parts need besides Python, or exits with 69. It needs $tree.
require() {
  local part
  require_program CURL curl "apt-get install curl"
  for part; do
    case $part in
      hosts)
        require_program SSHD /usr/sbin/sshd "apt-get install openssh-server, or set SSHD"
        require_program SSH ssh "apt-get install openssh-client"
        LAUNCHERS=$(realpath -m "${LAUNCHERS:-$tree/cluster/launchers}")
        export LAUNCHERS
        SSH_LAUNCHER=$LAUNCHERS/ssh require_program SSH_LAUNCHER '' "set LAUNCHERS to the build's launchers"
        ;;
      bucket) require_program WEED weed "install SeaweedFS, and put weed in PATH or set WEED" ;;
      node) require_program NODE node "install Node.js 18 or newer, or set NODE" ;;
      django)
        require_program DJANGO_PYTHON "$tree/.venv-django/bin/python" "run tools/setup --django, or set DJANGO_PYTHON"
        ;;
    esac
  done
}
