# shellcheck shell=bash disable=SC2154 # tools/test sets the options
# Defines the order of the steps, and which of them run in parallel.

run_schedule() {
  local first='' others='' tolerant='' demanding='' kit

  # Without root, sudo may ask for a password, which it can only do in the foreground.
  if ! is_root && is_selected setup; then
    in_foreground setup
    stop_on_failure
    side_by_side build check
  else
    alone libraries
    stop_on_failure
    side_by_side build 'setup check'
  fi
  stop_on_failure

  alone target filter
  side_by_side 'core changed' 'smoke seeds'
  alone swift-library

  # The short forms of these steps do not depend on time. Their full forms watch real nodes or make a release build.
  if [ "$full" = no ]; then tolerant='alarms cost'; else demanding='alarms cost'; fi

  # The steps that only compute get the CPU time that the others leave. A run without the slow steps has no such
  # time, and must also finish on a machine that is never idle.
  local waiting='unit-io scripts'
  if ! is_among "$level" --slow --ci --full; then
    side_by_side unit "$waiting"
    waiting=''
    alone simulator
  else
    start_in_idle_time 'unit simulator'
  fi
  # These lanes take about equally long, and keep fault injection and the browser apart.
  side_by_side 'failpoints power-cuts teams console' 'commands processes notices rest python fuzz' \
    "$waiting handlers django launchers bucket containers"
  # Each of these lanes needs a whole CPU, and the package's test limits the time until a first job runs.
  side_by_side package "hosts $tolerant"

  for kit in "${kits[@]}"; do
    if [ -z "$first" ]; then first=kit-${kit##*/}; else others+=" kit-${kit##*/}"; fi
  done
  # The nodes of the kits and of `upgrade` have a low priority, so the steps above would starve them. The libraries'
  # tests need the CPUs promptly, but leave them idle for most of the time.
  local libraries='conformance py-library node'
  if has_namespaces; then
    side_by_side "${others% *}" upgrade "$libraries ${others##* }"
  else
    alone "$others upgrade $libraries"
  fi
  wait_for_idle_time

  # These steps need an idle machine: they check latencies, count client errors, or expect that no alarm fires.
  # The first release's kit sends a fixed rate of requests, which unoptimized nodes cannot sustain on shared CPUs.
  alone "$first" load failover languages story engines neighbours "$demanding" version-rules
}
