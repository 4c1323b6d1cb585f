# shellcheck shell=bash
# Selects the cases of a short run by the commit, so that successive commits cover all of them.

commit=$(git rev-parse HEAD 2>/dev/null) || commit=1
sample_seed=${CARILLON_SEED:-$((16#${commit:0:7}))}
[[ $sample_seed =~ ^[0-9]+$ ]] || fail "CARILLON_SEED must be a whole number, not '$sample_seed'"

# sample_below COUNT: prints a number below COUNT. A test's seed can have more digits than the shell's numbers.
sample_below() { echo $((10#${sample_seed:0:18} % $1)); }

# take_a_third ARRAY: keeps every third item of the array with this name.
take_a_third() {
  local -n items=$1
  local index kept=()
  for ((index = $(sample_below 3); index < ${#items[@]}; index += 3)); do kept+=("${items[index]}"); done
  items=("${kept[@]}")
  echo "seed $sample_seed selects ${items[*]}"
}
