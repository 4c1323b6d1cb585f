# shellcheck shell=bash
# Runs Swift tests, and repeats those that a busy machine may have been too slow for.

swift_test() { tools/swift-test --bin ".build/${only:+only/$only/}debug" "$@"; }

# timed ARGUMENTS...: for tests that wait for timers, sockets or processes.
timed() {
  local status=0 report=${output:?}.xml name names=() again=()
  rm -f "$report"
  swift_test --xunit-output "$report" "$@" 2>&1 | tee "$output" || status=$?
  count_output "$status"
  # A crash leaves a report without its end, and the tests after it have not run.
  [ "$status" -ne 0 ] && grep -qs '</testsuites>' "$report" || return 0
  mapfile -t names < <(awk -F '"' '/<testcase /{ name = $2 "/" $4 } /<failure /{ print name }' "$report" | sort -u)
  if [ ${#names[@]} -eq 0 ] || [ ${#names[@]} -gt 3 ] ||
    grep -qiE '<failure .*\b(lost|doubled|missed|differ)\b' "$report"; then
    return 0
  fi
  for name in "${names[@]}"; do again+=(--filter "^$(sed -E 's/\(.*//; s/[.\/]/[.\/]/g' <<<"$name")\\("); done
  printf '\nonce more: %s\n' "${names[*]}"
  if swift_test "${again[@]}" 2>&1 | tee "$output" && grep -q "Test run with ${#names[@]} test" "$output"; then
    count ${#names[@]} -${#names[@]}
    printf '%s\n' "${names[@]}" >>"${work:?}/unsteady"
  fi
}
