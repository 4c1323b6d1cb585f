# shellcheck shell=bash
# Sets $sample, the number that selects the seeds and cases of a short run. The number is derived from the commit
# hash, so that successive commits cover all cases. It never decides which tests run.

commit=$(git rev-parse HEAD 2>/dev/null) || commit=1
sample=${CARILLON_SAMPLE:-${CARILLON_SEED:-$((16#${commit:0:7}))}}
[[ $sample =~ ^[0-9]+$ ]] || fail "invalid CARILLON_SAMPLE or CARILLON_SEED '$sample': use a whole number"

# sample_below COUNT: prints $sample modulo COUNT. Uses only 18 digits, because a seed can overflow a shell integer.
sample_below() { echo $((10#${sample:0:18} % $1)); }
