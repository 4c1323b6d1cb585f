# shellcheck shell=bash disable=SC2154 # lanes.sh sets the run's directories
# Prints the summary at the end of a run.

# failure_lines LOG: prints the names and messages of the failures that Swift Testing, unittest or the compiler has
# logged. If there are none, as after a crash, prints the end of the log instead.
failure_lines() {
  awk '
    /^(FAIL|ERROR): / { print; found = 1; traceback = 1; more = 0; place = ""; next }
    traceback && /^  File / && !/\/lib\/python/ { place = $0 }
    traceback && /^[A-Za-z]/ && !/^Traceback/ { print place; print; traceback = 0; more = 5; next }
    /(✘|✗) Test .* recorded an issue/ {
      name = $0; sub(/ recorded an issue.*/, "", name)
      more = ++issues[name] <= 2 ? 3 : 0
      if (more) print
      found = 1; next
    }
    /^FAILED [^(]|: error: |Fatal error/ { print; found = 1; more = 0; next }
    /^(◇|✔|✘|✗|=====|-----)/ { more = 0 }
    more > 0 && NF { print; more-- }
    END { exit !found }
  ' "$1" || tail -n 15 "$1"
}

# Repeats all failures, because CI shows only the end of a long output.
print_failures() {
  local name failed
  while read -r name _ _ _ failed _; do
    [ "$failed" -gt 0 ] || continue
    printf '\n== failures of %s (%s)\n' "$name" "$logs/$name.log"
    failure_lines "$logs/$name.log" |
      awk 'NR <= 40 { print /; to repeat: / ? $0 : substr($0, 1, 400) }
        END { if (NR > 40) print "and " NR - 40 " more lines" }'
  done <"$work/times"
}

print_sample() {
  [ -z "${CARILLON_SAMPLE:-}" ] ||
    echo "The seeds come from the sample $CARILLON_SAMPLE. To repeat a step: CARILLON_SAMPLE=$CARILLON_SAMPLE tools/test STEP"
}

# finish [STATUS]: prints the failures, the table of steps and the totals. If a test failed, exits with STATUS
# (default: 1).
finish() {
  local passed failed skipped=''
  [ ! -s "$work/skipped" ] || skipped=", $(wc -l <"$work/skipped") skipped"
  read -r passed failed < <(total "$work"/*.counts)
  {
    print_failures
    echo
    { echo 'step start seconds passed failed skipped cpu'; sort -s -n -k 2,2 "$work/times"; } |
      awk '{ printf "%-14s %6s %8s %7s %7s %8s %6s\n", $1, $2, $3, $4, $5, $6, $7 }' | tee "$logs/times.txt"
    cat "$work/skipped"
    echo
    [ ! -e "$work/no-upgrade" ] || echo "The upgrade tests were left out, because CARILLON_PREVIOUS_RELEASE is not set."
    ! is_selected conversion || [ -n "${CARILLON_OLD_RELEASES:-}" ] ||
      echo "The conversion tests were left out, because CARILLON_OLD_RELEASES is not set."
    print_sample
    printf 'the run took %d s\n%d passed, %d failed%s\n' $((EPOCHSECONDS - started)) "$passed" "$failed" "$skipped"
  } | tee "$logs/summary.txt"
  [ "$failed" -eq 0 ] || exit "${1:-1}"
  exit 0
}
