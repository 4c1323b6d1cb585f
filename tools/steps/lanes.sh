# shellcheck shell=bash
# Runs the steps in $selected, and reports their times and results. A lane is a list of steps that run one after
# another. Several lanes can run in parallel.

# is_among WORD WORDS...
is_among() {
  local word
  for word in "${@:2}"; do [ "$word" != "$1" ] || return 0; done
  return 1
}

is_selected() { is_among "$1" "${selected[@]:?}"; }

# begin_run DIR [RECORD]: starts a run that writes its logs and its table of times to DIR. If the directory RECORD
# holds the results of an earlier run, the new results are added to them.
begin_run() {
  logs=$1 record=${2:-} work=${2:-$(mktemp -d)}
  mkdir -p "$logs" "$work"
  touch "$work/times" "$work/retried" "$work/skipped"
  [ -e "$work/started" ] || echo "$EPOCHSECONDS" >"$work/started"
  started=$(<"$work/started")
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
  [ -n "$record" ] || rm -rf "$work"
}

# in_background COMMAND...: runs the command in a new process group, whose ID is $!. Does not use setsid, because
# the kernel gives each session an equal share of the CPUs (autogroup), even if its commands have idle priority.
in_background() {
  set -m
  "$@" </dev/null &
  set +m
}

# run_step NAME [held]: runs the function step_NAME. With `held`, the output is printed only after the step ends.
run_step() {
  local name=$1 began=$EPOCHSECONDS status passed failed skipped
  local counts=$work/$1.counts output=$work/$1.output durations=$work/$1.durations log=$logs/$1.log
  local command=("step_${name//-/_}")
  [[ $name != kit-* ]] || command=(step_kit "${name#kit-}")
  : >"$counts"
  printf '\n== %s%s\n' "$name" "${2:+ begins}"
  # Do not use `||` here, because it would disable errexit inside the step.
  set +e
  (trap 'times >"$work/$name.cpu"' EXIT; set -e; "${command[@]}") 2>&1 | if [ $# -gt 1 ]; then cat >"$log"; else tee "$log"; fi
  status=${PIPESTATUS[0]}
  set -e
  [ "$status" -eq 0 ] || { count 0 1; echo "$status" >"$work/$name.status"; }
  grep -a '^passed only when retried: ' "$log" >>"$work/retried" || true
  skipped=$(skipped_in "$log" | sed "s/^/skipped in $name: /" | tee -a "$work/skipped" | wc -l)
  if [ "$skipped" -gt 0 ] && [ "${may_skip:?}" = no ]; then
    count 0 1
    echo "FAILED this run must not skip tests, but the step skipped $skipped" >>"$log"
  fi
  read -r passed failed < <(total "$counts")
  {
    flock 9
    [ $# -eq 1 ] || { printf '\n== %s\n' "$name"; cat "$log"; }
    print_slowest | tee -a "$log"
    printf -- '-- %s took %d s\n' "$name" $((EPOCHSECONDS - began))
    echo "$name $((began - started)) $((EPOCHSECONDS - began)) $passed $failed $skipped $(cpu_seconds "$name")" >&9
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
  if [ "${dry_run:?}" = yes ]; then
    [ ${#lanes[@]} -eq 0 ] || (IFS='|'; sed 's/^ //; s/|/ |/g' <<<"${lanes[*]}")
    return
  fi
  [ ${#lanes[@]} -le 1 ] || held=(held)
  for number in "${!lanes[@]}"; do
    in_background run_lane $((number + 1)) "${lanes[number]}" "${held[@]}"
    groups+=($!)
  done
  for number in "${!groups[@]}"; do wait_for_lane "${groups[number]}" "${lanes[number]}"; done
}

# alone STEP...: runs the steps one after another, in a single lane.
alone() { side_by_side "$*"; }

# in_foreground STEP: runs the step in the foreground, so that it can read from the terminal.
in_foreground() { if [ "$dry_run" = yes ]; then echo "$1"; else run_step "$1"; fi; }

declare -A idle_groups=()
# start_in_idle_time STEPS: runs the steps one after another, in parallel with later steps, using only the CPU time
# that those leave idle.
start_in_idle_time() {
  local name chosen=''
  for name in $1; do ! is_selected "$name" || chosen+=" $name"; done
  [ -n "$chosen" ] || return 0
  [ "$dry_run" = no ] || { echo "${chosen# } &"; return; }
  in_background run_idle_steps "$chosen"
  idle_groups[$chosen]=$!
}

run_idle_steps() {
  local name
  chrt --idle --pid 0 $BASHPID
  for name in $1; do run_step "$name" held; done
}

wait_for_idle_time() {
  local name
  [ ${#idle_groups[@]} -gt 0 ] || return 0
  touch "$work/idle-time-ended"
  for name in "${!idle_groups[@]}"; do wait_for_lane "${idle_groups[$name]}" "$name"; done
}

# Succeeds once the run waits only for the steps in idle time, which should then finish soon.
has_idle_time_ended() { [ -e "$work/idle-time-ended" ]; }

# Ends the run if the setup, the check or the build has failed, because the tests depend on those steps.
stop_on_failure() {
  local status
  [ "$dry_run" = no ] || return 0
  status=$(cat "$work"/{libraries,setup,build,check}.status 2>/dev/null || true)
  [ -n "$status" ] || return 0
  status=${status%%$'\n'*}
  # An unknown target is a usage error, so it is not reported as a failed test.
  [ "$status" -ne 64 ] || exit 64
  finish $((status == 69 ? 69 : 1))
}

# failure_lines LOG: prints the names and messages of the failures that Swift Testing, unittest, a kit or the
# compiler has logged. If there are none, as after a crash, prints the end of the log instead.
failure_lines() {
  awk '
    NR == FNR { if (sub(/^corrected: /, "")) { sub(/:.*/, ""); corrected[$0]++ }; next }
    /^BROKEN / { name = $0; sub(/^BROKEN +/, "", name); sub(/:.*/, "", name); if (corrected[name]-- > 0) next }
    /^(FAIL|ERROR): / { print; found = 1; traceback = 1; more = 0; place = ""; next }
    traceback && /^  File / && !/\/lib\/python/ { place = $0 }
    traceback && /^[A-Za-z]/ && !/^Traceback/ { print place; print; traceback = 0; more = 5; next }
    /(✘|✗) Test .* recorded an issue/ {
      name = $0; sub(/ recorded an issue.*/, "", name)
      more = ++issues[name] <= 2 ? 3 : 0
      if (more) print
      found = 1; next
    }
    /^BROKEN |^FAILED [^(]|: error: |Fatal error/ { print; found = 1; more = 0; next }
    /^(◇|✔|✘|✗|=====|-----)/ { more = 0 }
    more > 0 && NF { print; more-- }
    END { exit !found }
  ' "$1" "$1" || tail -n 15 "$1"
}

# Repeats all failures, including tests that passed when retried, because CI shows only the end of a long output.
print_failures() {
  local name failed
  while read -r name _ _ _ failed _; do
    [ "$failed" -gt 0 ] || grep -qa '^retrying: ' "$logs/$name.log" || continue
    printf '\n== failures of %s (%s)\n' "$name" "$logs/$name.log"
    failure_lines "$logs/$name.log" |
      awk 'NR <= 40 { print /; to repeat: / ? $0 : substr($0, 1, 400) }
        END { if (NR > 40) print "and " NR - 40 " more lines" }'
  done <"$work/times"
}

print_left_out() { [ -z "${left_out:-}" ] || printf '\n%s\n' "$left_out" | fold -s -w 110; }

# finish [STATUS]: prints the failures, the table of steps and the totals. If a test failed, exits with STATUS
# (default: 1).
finish() {
  local passed failed skipped=''
  print_failures
  echo
  { echo 'step start seconds passed failed skipped cpu'; sort -s -n -k 2,2 "$work/times"; } |
    awk '{ printf "%-14s %6s %8s %7s %7s %8s %6s\n", $1, $2, $3, $4, $5, $6, $7 }' | tee "$logs/times.txt"
  cat "$work/skipped" "$work/retried"
  print_left_out
  [ ! -s "$work/skipped" ] || skipped=", $(wc -l <"$work/skipped") skipped"
  read -r passed failed < <(total "$work"/*.counts)
  printf '\nthe run took %d s\n%d passed, %d failed%s\n' $((EPOCHSECONDS - started)) "$passed" "$failed" "$skipped"
  [ "$failed" -eq 0 ] || exit "${1:-1}"
  # The record may hold skips of an earlier run that allowed them.
  [ -z "$skipped" ] || [ "$may_skip" = yes ] || exit 1
  exit 0
}
