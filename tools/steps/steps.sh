# shellcheck shell=bash disable=SC2154 # tools/test sets the options
# What each step of tools/test does. With full=yes a step runs all its cases.

bin=.build/debug
mapfile -t kits < <(tools/kits)

steps=()
declare -A subjects=() additions=()
# describe NAME SUBJECT [WHAT --full ADDS]
describe() { steps+=("$1") subjects[$1]=$2 additions[$1]=${3:-}; }

list_steps() {
  local name
  for name in "${steps[@]}"; do
    printf '%-13s %s\n' "$name" "${subjects[$name]}"
    [ -z "${additions[$name]}" ] || printf '%-13s   --full: %s\n' '' "${additions[$name]}"
  done
}

is_root() { [ "$(id -u)" -eq 0 ]; }

# What the compiler reads is installed before the build, and all else during it.
step_libraries() { if [ "$quick" = yes ]; then tools/setup; else tools/setup --package; fi; }

describe setup "Debian packages, .venv, and a bare Debian root for the package"
step_setup() {
  if [ "$quick" = yes ]; then tools/setup --unit-tests; else tools/setup --tests; fi
  if is_selected languages && [ "$full" = yes ]; then tools/setup --languages; fi
  if is_selected cost && [ "$full" = yes ]; then tools/setup --cost; fi
  if is_selected failover && [ "$full" = yes ]; then tools/setup --faults; fi
  if is_selected package && is_root; then
    Tests/PackageTests/bare-root "${CARILLON_TEST_ROOT:-.build/bare-root}" systemd ||
      echo "the step 'package' tries that again"
  fi
}

describe check "format, generated code, scripts, types of Python"
step_check() { tools/check --no-build; }

describe build "the debug build, without warnings or unlisted imports" "the programs that no test runs"
step_build() {
  local flags=(--tests --lean)
  [ "$full" = no ] || flags=(--tests)
  [ -z "$only" ] || flags=(--only "$only")
  # Without the lines of progress, which would bury a message, and the notice that every --only gets.
  tools/build "${flags[@]}" 2>&1 >/dev/null | sed -uE '/^\[[0-9]+\/[0-9]+\] /d; /^warning: --multiroot-data-file /d'
}

io_targets='^(NodeTests|WorkerTests|ServicesTests|ClientTests|GatewayTests|GRPCTests|TelemetryTests)\.'
# Tests of other targets that have deadlines. Among the tests that compute, one `await` can take minutes.
waiting_tests='^(RecoveryTests|SandboxTests)\.|^FaultLabTests\.(Proxy|Ledger|Requirement)Tests/'
waiting_tests+='|\.(Console|SharedResults|RuntimeProbe)Tests/'
latency_tests='\.YieldTests|/manyHandshakesDelayATimerByLittle'

# The slowest first, so that the thirds take about equally long. The logs of earlier releases always run.
long_tests=(
  everyFieldOfAJobIsSetClearedAndShown thousandsOfExecutionsAreCancelledInSteps
  readyWorkLeavesNothingOutThatCouldStart dueTimesAgree everyFieldIsSetShownAndSpeltAsAFlag
  randomOperationsLoseNoExecutionAndGrantNoneTwice knownBugIsFoundBySimulation everyFlowEndsAndLeavesNothing
  writesAreSmallUnlessTheLoadIsHeavy ledgerStaysExactAndARestartedNodeAgrees everyCrashPointIsRecovered
  seedRunsWithoutViolation noGuaranteeIsBrokenWhileDisksFillUpUnderLoad overlayAndStoreAreReadAsOne
  damagedBodiesAreFetched dueTimesMatchTheMinuteLoop helpExitsWithSuccess eachEventIsSettledOnceAndInOrder
)

describe unit "unit tests that only compute, and the Raft core with a simulated network" \
  "all of the ${#long_tests[@]} longest tests, instead of a third"
step_unit() {
  local name skipped="^ProcessTests\.|$io_targets|$waiting_tests" sample=("${long_tests[@]}")
  [ "$full" = yes ] || [ "$quick" = yes ] || take_a_third sample
  for name in "${long_tests[@]}"; do is_among "$name" "${sample[@]}" || skipped+="|[./]$name\("; done
  tests swift_test --skip "$skipped"
}

describe unit-io "unit tests that wait for timers, sockets and processes"
step_unit_io() {
  # Six at a time: each test has clusters of its own, which would starve each other.
  SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=6 timed --filter "$io_targets" --skip "$latency_tests"
  # Apart from those, because many of them block a thread while they wait.
  [ -n "$only" ] || timed --no-parallel --filter "$waiting_tests"
}

describe latency "unit tests that count microseconds"
step_latency() { timed --no-parallel --filter "$latency_tests"; }

step_filter() { tests swift_test --filter "$filter"; }

# The tests of --only, in the groups that they have in a whole run.
step_target() {
  if [ -n "$filter" ]; then
    step_filter
  elif [[ $only. =~ $io_targets ]]; then
    step_unit_io
    ! is_among "$only" NodeTests GRPCTests || step_latency
  else
    tests swift_test
  fi
}

# Suites of ProcessTests that need a rate or a latency of their nodes, and those that put no load on them.
# A suite that is not named runs in `processes`.
loaded_suites='^ProcessTests\..*\b(Leader|Member|FullDisk|WrongReport)Tests/'
light_suites='^ProcessTests\..*\b(Start|Check|Service|ServedMethods|Doctor|Operator|Operations|OtherUser'
light_suites+='|FailedSync|AccessPage|RESTPage|ManyPage|EventPage|SchedulePage|Tutorial|MembershipPage)Tests/'

# skip_unless_full SUITES: the flags that leave these out of a short run.
skip_unless_full() { [ "$full" = yes ] || printf '%s\n' --skip "\\b($1)Tests/"; }

describe load "real nodes under steady load: kill -9, SIGTERM" "changes of members, full disks"
step_load() {
  local skipped
  mapfile -t skipped < <(skip_unless_full 'Member|FullDisk')
  timed --filter "$loaded_suites" "${skipped[@]}"
}

describe processes "real nodes with damaged bytes, renewed certificates, workers and operations" \
  "a flipped byte in every class of file"
step_processes() {
  local skipped
  mapfile -t skipped < <(skip_unless_full Flip)
  timed --filter '^ProcessTests\.' --skip "$loaded_suites|$light_suites" --skip '\b(Failpoint|PowerCut)Tests/' \
    "${skipped[@]}"
}

describe commands "real nodes without load: starts, refusals, and the commands of the manual"
step_commands() { timed --filter "$light_suites"; }

describe failpoints "faults at 8 failpoints that the commit selects, or CARILLON_SEED" \
  "31 failpoints, and each of the others is reached"
step_failpoints() {
  [ "$full" = yes ] || export CARILLON_FAILPOINTS=sample CARILLON_SEED=$sample_seed
  timed --filter '\bFailpointTests/'
}

describe power-cuts "as root: file systems shut down under load, and at 2 failpoints" "6 failpoints"
step_power_cuts() {
  local points=2
  [ "$full" = no ] || points=6
  tests tools/powercut --no-build --seed 1 --points $points
}

describe python "a stock Python gRPC client through every node"
step_python() { tests Tests/InteropTests/run --bin $bin; }

describe py-library "the Python library: its wheel, the guide's programs, TLS, a killed leader" \
  "a silent leader, and the oldest and the newest grpcio"
step_py_library() {
  tests Tests/InteropTests/library/run --bin $bin
  [ "$full" = no ] || tests Tests/InteropTests/library/run --bin $bin test_faults.Silence test_versions
}

describe languages "nothing" "the examples in Go and Java, while the leader is killed"
step_languages() {
  [ "$full" = yes ] || { echo "left out: only --full and --step languages run it"; return; }
  tests Tests/InteropTests/library/run --bin $bin test_languages
}

describe fuzz "300 mutated inputs for each of our parsers" "20,000"
step_fuzz() {
  local inputs=300
  [ "$full" = no ] || inputs=20000
  tests tools/fuzz --bin $bin --seed 1 --inputs $inputs
}

describe swift-library "nothing" "a package outside the checkout that depends on the library by a git URL"
step_swift_library() {
  [ "$full" = yes ] || { echo "left out: only --full and --step swift-library run it"; return; }
  tests Tests/PackageTests/swift-library $bin
}

describe rest "the REST API of real nodes, and schemathesis against its OpenAPI document"
step_rest() { tests Tests/InteropTests/rest/run --bin $bin; }

describe handlers "handlers in TypeScript, JavaScript and Python on real nodes"
step_handlers() { tests Tests/InteropTests/handlers/run --bin $bin; }

describe notices "notices from three nodes to a real SMTP server and to webhooks"
step_notices() { tests Tests/InteropTests/notices/run --bin $bin; }

describe console "each page in Chromium, and a third of the actions on jobs, events, modules, members and access" \
  "all actions, forms, search, schedules, logs, bad input, axe, and screenshots in .build/screenshots"
step_console() {
  local cases=()
  if [ "$full" = no ]; then
    cases=(test_jobs test_access test_cluster test_proxy test_overview test_events)
    cases+=(test_notices test_budget test_commands)
    take_a_third cases
    cases+=(test_pages.Routes test_pages.Pages.test_without_scripts)
  fi
  tests Tests/InteropTests/console/run --bin $bin "${cases[@]}"
}

describe alarms "the rules and the dashboard, with promtool" "a real Prometheus, and a real fault for each rule"
step_alarms() {
  local cases=(test_files)
  [ "$full" = no ] || cases=()
  tests Tests/InteropTests/monitoring/run --bin $bin "${cases[@]}"
}

describe package "as root: the package's contents, and one machine under systemd" \
  "upgrades, three machines, Debian 13, the container, tools/build"
step_package() {
  local cases=(test_contents test_service.OneMachine)
  is_root || { echo "the package is not tested: that needs root"; return; }
  [ "$full" = no ] || cases=()
  tests Tests/PackageTests/run --bin $bin "${cases[@]}"
}

has_namespaces() { is_root && unshare --net ip link set lo up 2>/dev/null; }

# own_network COMMAND...: in a network namespace if possible, because all kits use the same ports.
own_network() {
  if has_namespaces; then unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$@"; else "$@"; fi
}

for kit in "${kits[@]}"; do
  describe "kit-${kit##*/}" "an earlier release: its data, clients and commands, and its kit's upgrade"
done
step_kit() {
  local kit=../shared/released/$1
  tests own_network env CORRECTED=Tests/ReleaseTests/corrected "$kit/check" $bin
  tests own_network "$kit/rolling" $bin
}

describe upgrade "tools/rolling from the newest release: node by node under every write" "from every release"
step_upgrade() {
  local kit from=("${kits[@]}")
  [ ${#kits[@]} -gt 0 ] || { echo "earlier releases are not tested: no kit in ../shared/released"; return; }
  [ "$full" = yes ] || from=("${kits[-1]}")
  for kit in "${from[@]}"; do
    echo "from ${kit##*/}"
    tests own_network tools/rolling "$kit/bin" $bin
  done
}

describe failover "what clients see if the leader is killed, or all nodes" \
  "altered bytes, SIGTERM of all nodes, a failed sync, consumers; as root: power, clocks, a partition"
step_failover() {
  local scenarios=(leader-kill-mixed all-down)
  [ "$full" = no ] || scenarios+=(bad-links stop-all failing-sync outlasts-majority never-twice consumer-kills)
  if [ "$full" = yes ] && is_root; then scenarios+=(power-cut clock-jump stop-cut-off); fi
  CARILLON_BIN=$PWD/$bin tests tools/failover --build none run "${scenarios[@]}" --tries 1 --quiet
}

describe simulator "simulated clusters in the debug build: 20 seeds that the commit selects, or CARILLON_SEED" \
  "2,000 seeds in a release build, and equal traces in release and debug for 24"
step_simulator() {
  local first=$(($(sample_below 100) * 20))
  echo "seed $sample_seed selects $first..$((first + 19)) for the debug build"
  if [ "$full" = yes ]; then
    tests tools/simulate --seeds 0..1999
    tests tools/simulate --determinism --seeds 0..23
  else
    tests tools/simulate --debug --no-build --determinism --seeds $first..$((first + 1))
  fi
  # With freed memory overwritten, a use of it crashes at once and not by chance.
  tests env GLIBC_TUNABLES=glibc.malloc.tcache_count=0 MALLOC_PERTURB_=165 \
    tools/simulate --debug --no-build --seeds $first..$((first + 19))
}

describe cost "nothing" "the budgets of instructions and allocations, on a release build"
step_cost() {
  [ "$full" = yes ] || { echo "left out: only --full and --step cost run it"; return; }
  tests tools/cost --check
}

describe neighbours "nothing" "one client beside the large requests of others, on a release build"
step_neighbours() {
  [ "$full" = yes ] || { echo "left out: only --full and --step neighbours run it"; return; }
  tests tools/soak neighbours --short
}
