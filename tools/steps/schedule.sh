# shellcheck shell=bash
# The order of the steps, and which of them share the machine. A step with bounds on time runs alone.

run_schedule() {
  local simulator_build='' newest='' older='' kit
  # Each suite's default ports differ from the others'.
  unset CARILLON_INTEROP_PORT

  # Without root, sudo may ask for a password, which it can only do in the foreground.
  if ! is_root && is_selected setup; then
    run_step setup
    stop_on_failure
    side_by_side build check
  else
    alone libraries
    stop_on_failure
    side_by_side build 'setup check'
  fi
  stop_on_failure

  alone target filter unit fuzz swift-library

  # The other tests mostly wait, so the simulator's release build takes the processor time that they leave.
  if is_selected simulator && [ "${full:?}" = yes ]; then
    in_background chrt --idle 0 tools/build --simulator >"${logs:?}/simulator-build.log" 2>&1
    simulator_build=$!
  fi

  alone unit-io load
  side_by_side 'processes handlers' 'commands notices'
  alone failpoints power-cuts
  side_by_side 'console python' 'rest package'
  alone alarms py-library languages

  for kit in "${kits[@]}"; do older+=" $newest" newest=kit-${kit##*/}; done
  if has_namespaces; then side_by_side "$older" "$newest upgrade"; else alone "$older $newest upgrade"; fi
  alone failover

  # If that build has failed, the step repeats it and shows the messages.
  if [ -n "$simulator_build" ]; then
    echo "waiting for the simulator's release build"
    wait "$simulator_build" || true
  fi
  alone simulator latency neighbours cost
}
