# shellcheck shell=bash
# Estimates how far a build has come, for tools/quickstart.
#
# SwiftPM counts a C file and a whole Swift module as one step each, and learns of most modules late. So this
# weighs the work instead. The unit is the time that one line of our own Swift takes to compile.

declare -A module_work=()

# find_remaining_work FOLDER LOG C_STEP: sets remaining_work, which is empty until the build has been planned.
# C_STEP is the work of one of the steps that SwiftPM counts, nearly all of which compile C files.
find_remaining_work() {
  local list module lines step modules=0
  remaining_work=''
  step=$(grep -E '^\[[0-9]+/[0-9]+\] Compiling' "$2" | grep -v ' Compiling plugin ' | tail -n 1) || return 0
  [[ $step =~ ^\[([0-9]+)/([0-9]+) ]] || return 0
  remaining_work=$(((BASH_REMATCH[2] - BASH_REMATCH[1]) * $3))
  for list in "$1"/*-linux-*/release/*.build/sources; do
    module=${list%.build/sources} module=${module##*/}
    # SwiftPM writes a module's list of sources only if the build needs that module.
    [[ -e $list && $module != *Test* && ! -e ${list%/*/*}/Modules/$module.swiftmodule ]] || continue
    if [ -z "${module_work[$module]:-}" ]; then
      lines=$(xargs cat <"$list" | grep -cvE '^\s*(//|$)') || true
      # Much of the dependencies' code is for other platforms.
      ! grep -q /checkouts/ "$list" || lines=$((lines * 2 / 5))
      module_work[$module]=$((lines + 300))
    fi
    remaining_work=$((remaining_work + module_work[$module])) modules=$((modules + 1))
  done
  # After an edit every module exists, and nothing tells which of them will be compiled again.
  [ $modules -gt 0 ] || remaining_work=''
}

# describe_progress ELAPSED: sets progress_text from remaining_work, at ELAPSED seconds into the build.
describe_progress() {
  local done_work left
  progress_text="$(($1 / 60))m $(printf %02d $(($1 % 60)))s so far"
  if [ -z "$remaining_work" ]; then
    [ -z "${total_work:-}" ] || progress_text="linking, $progress_text"
    return 0
  fi
  [ "$remaining_work" -le "${total_work:-0}" ] || total_work=$remaining_work compiling_since=$1
  done_work=$((total_work - remaining_work))
  # The first few percent are too uneven to show the machine's speed.
  [ $((done_work * 100 / total_work)) -ge 8 ] || return 0
  # The last modules need each other, so one core idles for a part of their time.
  left=$((($1 - compiling_since) * (remaining_work + total_work / 12) / done_work))
  progress_text="$(($1 * 100 / ($1 + left))) %, $progress_text, about $(((left + 59) / 60)) min left"
}
