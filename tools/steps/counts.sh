# shellcheck shell=bash
# Counts and times tests. Steps run in subshells, so each keeps its results in the files $counts and $durations.

# count PASSED FAILED
count() { echo "$1 $2" >>"${counts:?}"; }

# skip REASON: reports that a step, or a part of it, cannot run on this machine.
skip() { echo "tools/test: skipped: $1"; }

# skipped_in LOG: prints a line for each test that could not run, according to a script in tools/ or to unittest.
# Tests that were not requested do not count: the package tests that need --all, and the tests with earlier
# releases if their programs were not named.
skipped_in() {
  awk '
    /^(test|setUp)[A-Za-z0-9_]* \(/ { name = $2; gsub(/[()]/, "", name) }
    /CARILLON_PREVIOUS_RELEASE/ && ENVIRON["CARILLON_PREVIOUS_RELEASE"] == "" { next }
    /CARILLON_OLD_RELEASES/ && ENVIRON["CARILLON_OLD_RELEASES"] == "" { next }
    sub(/^tools\/[a-z-]+: skipped: /, "") { print; next }
    sub(/^(.* \.\.\. )?skipped ["\047]/, "") && sub(/.$/, "") && !/--all$/ { print name ": " $0 }
  ' "$1"
}

# total FILE...: prints the total numbers of passed and failed tests in the given count files.
total() { awk '{ passed += $1; failed += $2 } END { print passed + 0, failed + 0 }' "$@" /dev/null; }

# count_output STATUS: counts the results that Swift Testing, Python's unittest or a script wrote to $output.
count_output() {
  local all bad skipped
  if [[ $(tail -n 1 "${output:?}") =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ ]]; then
    bad=${BASH_REMATCH[2]} all=$((BASH_REMATCH[1] + BASH_REMATCH[2]))
  else
    all=$(sed -nE 's/.*(Test run with|^Ran) ([0-9]+) tests?.*/\2/p' "$output" | total - | cut -d ' ' -f 1)
    skipped=$(sed -nE 's/^(OK|FAILED) \(.*skipped=([0-9]+).*/\2/p' "$output" | total - | cut -d ' ' -f 1)
    all=$((all - skipped))
    bad=$(grep -av ' Test run with ' "$output" | grep -acE '(✘|✗) Test .* failed after|^(FAIL|ERROR): ' || true)
  fi
  # A command that fails without naming a test counts as one failed test.
  if [ "$1" -ne 0 ] && [ "$bad" -eq 0 ]; then bad=1; fi
  count $((all > bad ? all - bad : 0)) "$bad"
}

# record_durations NAME: copies its input, and appends "MILLISECONDS TEST" to $durations for each test in it.
# Swift Testing prints durations. For unittest, a test's duration is the time since the previous result.
# Output without any test counts as one test called NAME.
record_durations() {
  local line name='' found=no last=${EPOCHREALTIME/[.,]/} now
  local swift=' Test (.*) (passed|failed) after ([0-9]+)\.([0-9]{3}) seconds'
  local unittest='^test[A-Za-z0-9_]* \(([A-Za-z0-9_.]+)\)' result='(^|\.\.\. )(ok|FAIL|ERROR)$'
  while IFS= read -r line || [ -n "$line" ]; do
    printf '%s\n' "$line"
    now=${EPOCHREALTIME/[.,]/}
    [[ ! $line =~ $unittest ]] || name=${BASH_REMATCH[1]}
    if [[ $line != *' Test run with '* && $line =~ $swift ]]; then
      echo "$((10#${BASH_REMATCH[3]}${BASH_REMATCH[4]})) ${BASH_REMATCH[1]}" >&8
    elif [[ -n $name && $line =~ $result ]]; then
      echo "$(((now - last) / 1000)) $name" >&8
    else
      continue
    fi
    found=yes last=$now name=''
  done
  [ $found = yes ] || echo "$(((${EPOCHREALTIME/[.,]/} - last) / 1000)) $1" >&8
} 8>>"${durations:?}"

print_slowest() {
  [ -s "${durations:?}" ] || return 0
  echo 'slowest tests:'
  sort -rn "$durations" | awk 'NR <= 10 { time = $1 / 1000; $1 = ""; printf "%8.1f s %s\n", time, substr($0, 1, 110) }'
}

# tests COMMAND...: runs, counts and times tests. Always succeeds, so that one run shows all failures.
tests() {
  local status=0
  "$@" 2>&1 | record_durations "$*" | tee "${output:?}" || status=$?
  count_output "$status"
}
