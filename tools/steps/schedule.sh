# shellcheck shell=bash
# Defines the order of the steps, and which of them run in parallel.

run_schedule() {
  local newest='' older='' kit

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
  alone latency swift-library

  start_in_idle_time simulator
  # At most two of these steps run at a time. The order keeps the expensive ones apart: fault injection, the browser
  # and the emulator.
  side_by_side 'failpoints power-cuts processes console' 'commands notices handlers python package'
  side_by_side hosts 'rest fuzz'
  for kit in "${kits[@]}"; do older+=" $newest" newest=kit-${kit##*/}; done
  if has_namespaces; then side_by_side "$older" "$newest upgrade"; else alone "$older $newest upgrade"; fi
  wait_for_idle_time

  # These steps need an idle machine: they check latencies, count client errors, or expect that no alarm fires.
  alone load failover py-library languages alarms neighbours cost
}
