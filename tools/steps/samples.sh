# shellcheck shell=bash
# The number that selects the seeds and cases of a short run. It comes from the commit's hash, so that successive
# commits cover all cases. It never decides which tests run.

commit=$(git rev-parse HEAD 2>/dev/null) || commit=1
sample=${CARILLON_SAMPLE:-${CARILLON_SEED:-$((16#${commit:0:7}))}}
[[ $sample =~ ^[0-9]+$ ]] || fail "invalid CARILLON_SAMPLE or CARILLON_SEED '$sample': use a whole number"

# sample_below COUNT: prints a number below COUNT. A test's seed can have more digits than the shell's numbers.
sample_below() { echo $((10#${sample:0:18} % $1)); }
