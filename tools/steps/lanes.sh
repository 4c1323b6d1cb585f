# shellcheck shell=bash
# Runs the steps in $selected. A lane is a list of steps that run one after another. Several lanes can run in parallel.

# is_among WORD WORDS...
is_among() {
  local word
  for word in "${@:2}"; do [ "$word" != "$1" ] || return 0; done
  return 1
}

is_selected() { is_among "$1" "${selected[@]:?}"; }

# begin_run DIR: starts a run that writes its logs and its summary to DIR.
begin_run() {
  logs=$1 work=$(mktemp -d) started=$EPOCHSECONDS
  mkdir -p "$logs"
  rm -f "$logs/summary.txt"
  touch "$work/times" "$work/skipped"
  trap end_run EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
}

# Interrupts the steps that are still running, as Ctrl-C would, and gives them time to stop their nodes. Then sends
# SIGTERM, because a run that was started in the background ignores SIGINT.
end_run() {
  local group groups last=$((SECONDS + 10))
  trap '' INT TERM
  groups=$(jobs -pr)
  for group in $groups; do kill -INT -- "-$group" 2>/dev/null || true; done
  for group in $groups; do
    while [ $SECONDS -lt $last ] && kill -0 -- "-$group" 2>/dev/null; do sleep 0.1; done
    kill -TERM -- "-$group" 2>/dev/null || true
  done
  wait
  rm -rf "$work"
}

# run_step NAME [held]: runs the function step_NAME. With `held`, the output is printed only after the step ends.
run_step() {
  local step=$1 began=$EPOCHSECONDS status passed failed skipped
  local counts=$work/$1.counts output=$work/$1.output durations=$logs/$1.durations log=$logs/$1.log
  : >"$durations"
  : >"$counts"
  printf '\n== %s%s\n' "$step" "${2:+ begins}"
  # Do not use `||` here, because it would disable errexit inside the step.
  set +e
  (trap 'times >"$work/$step.cpu"' EXIT; set -e; "step_${step//-/_}") 2>&1 |
    if [ $# -gt 1 ]; then cat >"$log"; else tee "$log"; fi
  status=${PIPESTATUS[0]}
  set -e
  [ "$status" -eq 0 ] || { count 0 1; echo "$status" >"$work/$step.status"; }
  if [ -z "${CARILLON_PREVIOUS_RELEASE:-}" ] && grep -qa 'skipped.*CARILLON_PREVIOUS_RELEASE' "$log"; then
    touch "$work/no-upgrade"
  fi
  skipped=$(skipped_in "$log" | sed "s/^/skipped in $step: /" | tee -a "$work/skipped" | wc -l)
  if [ "$skipped" -gt 0 ] && [ -n "${CARILLON_NO_SKIPS:-}" ]; then
    count 0 1
    echo "FAILED this run must not skip tests, but the step skipped $skipped" >>"$log"
  fi
  read -r passed failed < <(total "$counts")
  {
    flock 9
    [ $# -eq 1 ] || { printf '\n== %s\n' "$step"; cat "$log"; }
    print_slowest | tee -a "$log"
    printf -- '-- %s took %d s\n' "$step" $((EPOCHSECONDS - began))
    echo "$step $((began - started)) $((EPOCHSECONDS - began)) $passed $failed $skipped $(cpu_seconds "$step")" >&9
  } 9>>"$work/times"
}

# cpu_seconds STEP: prints the CPU time of the step, and of all processes that were waited for below it.
cpu_seconds() {
  cat "$work/$1.cpu" 2>/dev/null | tr ' ' '\n' | awk -F m '{ sum += 60 * $1 + $2 } END { printf "%d", sum }' || true
}

# run_lane NUMBER STEPS [held]
run_lane() {
  local name
  export CARILLON_TEST_LANE=$1
  for name in $2; do run_step "$name" "${@:3}"; done
}

# wait_for_lane GROUP STEPS
wait_for_lane() {
  wait "$1" && return 0
  echo "tools/test: the lane with the steps$2 exited early with status $?" >&2
  counts=$work/lanes.counts count 0 1
}

# side_by_side LANE...: runs the lanes in parallel, and skips the steps that are not selected.
side_by_side() {
  local lane name chosen lanes=() groups=() held=() number
  for lane; do
    chosen=''
    for name in $lane; do ! is_selected "$name" || chosen+=" $name"; done
    [ -z "$chosen" ] || lanes+=("$chosen")
  done
  [ ${#lanes[@]} -le 1 ] || held=(held)
  for number in "${!lanes[@]}"; do
    # Each lane is a process group, so that end_run can stop it with everything that it has started.
    set -m
    run_lane $((number + 1)) "${lanes[number]}" "${held[@]}" </dev/null &
    set +m
    groups+=($!)
  done
  for number in "${!groups[@]}"; do wait_for_lane "${groups[number]}" "${lanes[number]}"; done
}

# alone STEP...: runs the steps one after another, in a single lane.
alone() { side_by_side "$*"; }

# Ends the run if the setup, the check or the build has failed, because the tests depend on those steps.
stop_on_failure() {
  local status
  status=$(cat "$work"/{packages,setup,build,check}.status 2>/dev/null || true)
  [ -n "$status" ] || return 0
  status=${status%%$'\n'*}
  finish $((status == 69 ? 69 : 1))
}
