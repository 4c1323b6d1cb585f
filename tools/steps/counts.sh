# shellcheck shell=bash
# Counts passed and failed tests. Steps run in subshells, so each keeps its counts in the file $counts.

# count PASSED FAILED
count() { echo "$1 $2" >>"${counts:?}"; }

# total FILE...: prints the passed and the failed tests in these files of counts.
total() { awk '{ passed += $1; failed += $2 } END { print passed + 0, failed + 0 }' "$@" /dev/null; }

# count_output STATUS: counts what Swift Testing, Python's unittest or a release's kit printed to $output.
count_output() {
  local all bad
  if [[ $(tail -n 1 "${output:?}") =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ ]]; then
    bad=${BASH_REMATCH[2]} all=$((BASH_REMATCH[1] + BASH_REMATCH[2]))
  else
    all=$(sed -nE 's/.*(Test run with|^Ran) ([0-9]+) tests?.*/\2/p' "$output" | total - | cut -d ' ' -f 1)
    bad=$(grep -av ' Test run with ' "$output" | grep -acE '(✘|✗) Test .* failed after|^(FAIL|ERROR): ' || true)
  fi
  # A command that fails without naming a test counts as one failed test.
  if [ "$1" -ne 0 ] && [ "$bad" -eq 0 ]; then bad=1; fi
  count $((all > bad ? all - bad : 0)) "$bad"
}

# tests COMMAND...: runs and counts. It does not fail, so that one run shows all failures.
tests() {
  local status=0
  "$@" 2>&1 | tee "${output:?}" || status=$?
  count_output "$status"
}
