# shellcheck shell=bash
# Defines the order of the steps, and which of them run in parallel.

run_schedule() {
  local first='' others='' kit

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
  # The first lane is CPU-bound and has a low priority, while the second lane mostly waits.
  side_by_side 'unit seeds' 'unit-io smoke'
  alone swift-library

  start_in_idle_time simulator
  # At most two of these steps run at a time. The order keeps the expensive ones apart: fault injection, the browser
  # and the emulator.
  side_by_side 'failpoints power-cuts processes console' 'commands notices handlers python package'
  side_by_side hosts 'rest launchers fuzz'
  for kit in "${kits[@]}"; do
    if [ -z "$first" ]; then first=kit-${kit##*/}; else others+=" kit-${kit##*/}"; fi
  done
  if has_namespaces; then side_by_side "$others" upgrade; else alone "$others upgrade"; fi
  wait_for_idle_time

  # These steps need an idle machine: they check latencies, count client errors, or expect that no alarm fires.
  # The first release's kit sends a fixed rate of requests, which unoptimized nodes cannot sustain on shared CPUs.
  alone "$first" load failover py-library languages alarms neighbours cost
}
