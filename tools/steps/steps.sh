# shellcheck shell=bash disable=SC2154 # tools/test sets the options
# Defines the steps of tools/test. With full=yes a step runs all its cases.

bin=.build/debug
mapfile -t kits < <(tools/kits)
mapfile -t earlier_kits < <(tools/kits --earlier)

# The test targets that every tools/test runs.
core_targets=(TidyTests AdviceTests RaftTests JournalTests StorageTests CronTests SchedulerTests ReplicaTests ReleasedLogTests)

# Prints the other targets with unit tests. ProcessTests has steps of its own.
other_targets() {
  local folder
  for folder in Tests/[0-9]*/*Tests; do
    [ ! -d "$folder" ] || is_among "${folder##*/}" ProcessTests "${core_targets[@]}" || echo "${folder##*/}"
  done
}

steps=() parts=()
declare -A level_of=() part_of=() subjects=() additions=()
# describe NAME LEVEL PART SUBJECT [WHAT --full ADDS]
# LEVEL is `core` (tools/test), `all` (--all), `slow` (--slow), `full` (only --full), or `auto` for a step that is
# added when it is needed. Every other step belongs to exactly one PART, so the parts together are the whole of --full.
describe() {
  steps+=("$1") level_of[$1]=$2 part_of[$1]=$3 subjects[$1]=$4 additions[$1]=${5:-}
  [ "$2" = auto ] || is_among "$3" "${parts[@]}" || parts+=("$3")
}

list_steps() {
  local name row='%-13s %-6s %-11s %s\n'
  # shellcheck disable=SC2059
  {
    printf "$row" STEP LEVEL PART SUBJECT
    for name in "${steps[@]}"; do
      printf "$row" "$name" "${level_of[$name]}" "${part_of[$name]}" "${subjects[$name]}"
      [ -z "${additions[$name]}" ] || printf "$row" '' '' '' "  --full: ${additions[$name]}"
    done
  }
}

is_root() { [ "$(id -u)" -eq 0 ]; }

# Succeeds if a slow step is selected. Such steps need more packages and more programs.
has_slow_steps() {
  local name
  for name in "${selected[@]}"; do ! is_among "${level_of[$name]:-}" slow full || return 0; done
  return 1
}

# swift_tests GROUP [OPTION...]: runs one group of Swift tests. A test's tags determine its group; see swift_tests.py.
swift_tests() {
  local flags=(--bin ".build/${only:+only/$only/}debug")
  [ "$full" = no ] && [ -z "$only" ] || flags+=(--full)
  tests python3 -u tools/steps/swift_tests.py "${flags[@]}" "$@"
}

python_tests() { tests Tests/InteropTests/run --bin $bin "$@"; }

# python_tests_in_turns TURNS SUITE...: like python_tests, but CI runs only one of TURNS groups of the suite's modules.
# A step that was added for a change runs all of them.
python_tests_in_turns() {
  local turns=1
  if [ "$short" = yes ] || is_among "$level" --slow --ci; then turns=$1; fi
  python_tests --turns "$turns" "${@:2}"
}

# Preparation

# Installs the libraries that the build needs. The step `setup` installs everything else during the build.
step_libraries() { if has_slow_steps; then tools/setup --package; else tools/setup; fi; }

describe setup auto - "install the Debian and Python packages that the selected steps need"
step_setup() {
  local flags=(--unit-tests)
  ! has_slow_steps || flags=(--tests)
  ! is_selected hosts || ! is_root || flags+=(--emulator)
  ! is_selected languages || flags+=(--languages)
  # The kits from release 0.5.0 on have a Django application.
  ! { is_selected django || is_selected conformance || [[ " ${selected[*]}" == *' kit-'* ]]; } || flags+=(--django)
  ! is_selected node || flags+=(--node)
  ! is_selected engines || ! is_root || flags+=(--engines)
  ! is_selected cost || flags+=(--cost)
  ! is_selected failover || [ "$full" = no ] || flags+=(--faults)
  tools/setup "${flags[@]}"
  if { is_selected package || is_selected story; } && is_root; then
    Tests/PackageTests/bare-root "${CARILLON_TEST_ROOT:-.build/bare-root}" systemd ||
      echo "the step 'package' will try again to create the test root file system"
  fi
}

describe build auto - "the unoptimized build, without warnings or unlisted imports" "the programs that no test runs"
step_build() {
  local flags=(--tests "${core_targets[@]}" "${added_targets[@]}" clusterd clusterctl simulate)
  if is_selected unit || is_selected unit-io || is_selected filter; then
    flags=(--tests --lean)
    ! is_selected seeds || flags=(--tests simulate)
  fi
  ! has_slow_steps || flags=(--tests simulate bench fuzz grpc-interop)
  [ "$full" = no ] || flags=(--tests)
  [ -z "$only" ] || flags=(--only "$only")
  # Remove the progress lines, which would bury real messages, and the warning that --only always causes.
  tools/build "${flags[@]}" 2>&1 >/dev/null | sed -uE '/^\[[0-9]+\/[0-9]+\] /d; /^warning: --multiroot-data-file /d'
}

step_filter() {
  tests tools/swift-test --bin ".build/${only:+only/$only/}debug" --filter "$filter"
  sed -nE '/ skipped: "on request"$/d; s|^[^ ]+ Test (.*) skipped(: .*)?\.?$|tools/test: skipped: \1\2|p' "$output"
}

step_target() { if [ -n "$filter" ]; then step_filter; else swift_tests all; fi; }

# The core

describe check core unit "formatting, generated code, shell scripts and Python types"
step_check() { tools/check --no-build; }

describe core core unit "unit tests of consensus, storage and scheduling, and the logs of earlier releases" \
  "every seed and case of the long tests"
step_core() { swift_tests all --targets "${core_targets[@]}"; }

describe changed auto - "the other unit tests that cover the changes since the upstream branch"
step_changed() { [ ${#added_targets[@]} -eq 0 ] || swift_tests all --targets "${added_targets[@]}"; }

describe smoke core unit "real nodes: a command, a killed leader, a REST call and a handler in each language"
step_smoke() { python_tests smoke; }

# All short runs draw from the 2,000 seeds of --full, in ten blocks of 200.
describe seeds core simulator "simulated clusters: 20 seeds chosen by the commit hash"
step_seeds() {
  # These seeds come from the block that follows the block of the step `simulator`.
  local first=$((($(sample_below 100) * 20 + 200) % 2000))
  # Overwrite freed memory, so that a use after free crashes reliably.
  tests env GLIBC_TUNABLES=glibc.malloc.tcache_count=0 MALLOC_PERTURB_=165 \
    tools/simulate --debug --no-build --seeds $first..$((first + 19))
}

# The other unit tests

describe unit all unit "the other unit tests without I/O" "every seed and case of the long tests"
step_unit() { swift_tests unit --except "${core_targets[@]}"; }

describe unit-io all unit "the other unit tests that wait for timers, sockets and processes"
step_unit_io() { swift_tests unit-io --except "${core_targets[@]}"; }

describe scripts all unit "the tests of tools/test and tools/generate"
step_scripts() {
  tests python3 -B -m unittest discover -v -s Tests/RunnerTests
  tests python3 -B -m unittest discover -v -s Tests/GeneratorTests
}

# The slow steps

# CI cannot tell which commits are new, so it runs these seeds whether or not the core logic has changed.
describe simulator slow simulator "40 to 200 more seeds chosen by the commit hash, and equal traces under two hash seeds" \
  "2,000 seeds in an optimized build, and equal traces in both builds for 24 seeds"
step_simulator() {
  local block=$(($(sample_below 100) / 10))
  local first=$((block * 200)) seed
  if [ "$full" = yes ]; then
    tests tools/simulate --seeds 0..1999
    tests tools/simulate graphs --count 2000
    tests tools/simulate --determinism --seeds 0..23
  else
    tests tools/simulate --debug --no-build --determinism --seeds $first..$((first + 1))
    for ((seed = first; seed < first + 200; seed += 10)); do
      if [ $seed -ge $((first + 40)) ] && has_idle_time_ended; then break; fi
      tests tools/simulate --debug --no-build --seeds $seed..$((seed + 9))
    done
    echo "ran $((seed - first)) seeds"
  fi
}

describe fuzz slow unit "300 mutated inputs for each of our parsers" "20,000 inputs"
step_fuzz() {
  local inputs=300
  [ "$full" = no ] || inputs=20000
  tests tools/fuzz --bin $bin --seed 1 --inputs $inputs
}

describe load slow processes "real nodes under steady load: kill -9, SIGTERM" "membership changes, full disks"
step_load() { swift_tests load; }

describe processes slow processes "real nodes with damaged bytes, renewed certificates, workers and operations" \
  "a flipped byte in every class of file"
step_processes() { swift_tests processes; }

describe commands slow processes "real nodes without load: startup, error handling, the tutorial and the manual's commands"
step_commands() { swift_tests commands; }

describe failpoints slow processes "a fault in each of the 15 scenarios that reach failpoints" \
  "16 more faults, and every failpoint must be reached"
step_failpoints() {
  [ "$full" = yes ] || export CARILLON_FAILPOINTS=sample CARILLON_SEED=$sample
  swift_tests failpoints
}

describe power-cuts slow processes "as root: file systems shut down under load, and at 2 failpoints" "6 failpoints"
step_power_cuts() {
  local points=2
  [ "$full" = no ] || points=6
  tests tools/powercut --no-build --seed 1 --points $points
}

describe python slow clients "a stock Python gRPC client through every node" "every field's case, instead of a quarter"
step_python() { python_tests grpc; }

describe py-library slow clients "the Python library: its wheel, the guide's programs, TLS, a killed leader" \
  "a silent leader, slow links, and the oldest and the newest grpcio"
step_py_library() {
  python_tests_in_turns 2 library
  [ "$full" = no ] || python_tests library test_faults.Silence test_members.{BadNodes,SlowDisks} test_versions test_slow_link
}

describe node slow clients "the Node.js package: ESLint, tsc, and its archive on real nodes with Node.js 18" \
  "the newest Node.js"
step_node() {
  PATH=$PWD/.venv-node/old/bin:$PATH python_tests library test_node
  [ "$full" = no ] || PATH=$PWD/.venv-node/new/bin:$PATH python_tests library test_node.Package
}

describe django slow clients "the guide's Django application on PostgreSQL: a database restart, a deploy, a killed leader"
step_django() { python_tests django-tasks; }

describe conformance slow clients "the Python, Node.js and Swift workers under faults; one table of handlers in modules, libraries and Django"
step_conformance() {
  tests tools/conformance --bin $bin --library python node swift
  tests tools/conformance --bin $bin --handlers
}

describe rest slow clients "the REST API of real nodes, and schemathesis against its OpenAPI document"
step_rest() { python_tests_in_turns 3 rest; }

describe handlers slow clients "handlers in TypeScript, JavaScript and Python on real nodes" \
  "every mistake in a function, instead of a third"
step_handlers() { python_tests_in_turns 4 handlers; }

describe launchers slow clients "as root: jobs in podman, over OpenSSH and as HTTP calls, and what they leave running" \
  "more shells, large results, memory limits and hidden processes"
step_launchers() {
  is_root || { skip "the launcher tests need root"; return; }
  python_tests_in_turns 4 launchers
  [ "$full" = no ] || python_tests launchers slow_commands
}

describe bucket slow clients "logs in SeaweedFS and a mock of S3: every reader, outages, a new leader and a restored copy"
step_bucket() { python_tests bucket; }

describe teams slow clients "teams on one cluster: their boundaries, their files in git, and every method and page"
step_teams() { python_tests teams; }

describe notices slow clients "notifications from three nodes to a real SMTP server and to webhooks"
step_notices() { python_tests_in_turns 2 notices; }

describe console slow console "each page in Chromium, and the actions on jobs, events, modules, members and access" \
  "forms, search, schedules, logs, bad input, axe, the estate's whole history, and screenshots in .build/screenshots"
step_console() {
  local cases=(test_jobs test_access test_cluster test_proxy test_events test_notices)
  cases+=(test_runner test_single_sign_on test_parameter_forms test_manual test_first_hour)
  cases+=(test_repair test_commands test_team_pages test_pages.Routes test_pages.Pages.test_without_scripts)
  cases+=(test_editors)
  # These come last, because their estate keeps running jobs until the suite ends.
  cases+=(test_overview test_budget)
  [ "$full" = no ] || cases=()
  python_tests_in_turns 4 console "${cases[@]}"
}

describe alarms slow console "the rules and the dashboard, with promtool" \
  "a real Prometheus, and a real fault for each rule"
step_alarms() {
  local cases=(test_files)
  [ "$full" = no ] || cases=()
  python_tests monitoring "${cases[@]}"
}

describe package slow package "as root: the package's contents, the tar, and one machine under systemd" \
  "upgrades, three machines, Debian 13, tools/build"
step_package() {
  local cases=(test_contents test_tar test_service.OneMachine)
  is_root || { skip "the package tests need root"; return; }
  [ "$full" = no ] || cases=()
  tests Tests/PackageTests/run --bin $bin "${cases[@]}"
}

describe containers slow package "the chart, the manifests, the Compose file and the image's scripts, without an engine"
step_containers() {
  tests Tests/ChartTests/run
  tests .venv/bin/python -B -m unittest discover -v -s Tests/PackageTests/container
}

describe hosts slow hosts "as root: jobs and their limits on Debian's kernel with cgroup v2, under QEMU" \
  "every kind of control group, and the same with systemd and the package"
step_hosts() {
  is_root || { skip "the emulated host needs root"; return; }
  tests Tests/HostTests/run --bin $bin
  [ "$full" = no ] || tests Tests/HostTests/run --bin $bin --systemd
}

has_namespaces() { is_root && unshare --net ip link set lo up 2>/dev/null; }

# own_network COMMAND...: runs the command in a new network namespace if possible, because all kits use the same ports.
own_network() {
  if has_namespaces; then unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$@"; else "$@"; fi
}

# find_programs KIT WHAT: sets $old to the directory of the kit's programs. If they are missing, skips WHAT and
# returns 1.
find_programs() {
  local status=0
  old=$(tools/kits --programs "$1") || status=$?
  case $status in
    0) return 0 ;;
    69) skip "$2 needs old programs; run: tools/kits --build ${1##*/}" ;;
    *) count 0 1 ;;
  esac
  return 1
}

# is_upgraded_from KIT: succeeds if this run tests upgrades from the kit's release. A short run tests those from the
# previous release, and from one older release that the commit hash selects.
is_upgraded_from() {
  local older=$((${#earlier_kits[@]} > 1 ? ${#earlier_kits[@]} - 1 : 1)) from=("${earlier_kits[@]}")
  [ "$full" = yes ] || from=("${from[-1]}" "${from[$(sample_below $older)]}")
  is_among "${1##*/}" "${from[@]##*/}"
}

for kit in "${kits[@]}"; do
  describe "kit-${kit##*/}" slow releases "an earlier release: its data, clients and commands, and its kit's upgrade" \
    "$(is_among "$kit" "${earlier_kits[-1]}" "${kits[-1]}" || echo "the upgrade, which the older kits otherwise run in turn")"
done
step_kit() {
  local kit=Tests/ReleaseTests/$1 old
  if [ -e "$kit/data/bucket.py" ]; then
    WEED=$(cluster/package/conda-forge Tests/InteropTests/bucket/packages.txt)/seaweedfs/bin/weed
    export WEED
  fi
  tests own_network env PYTHON="$PWD/Tests/ReleaseTests/python" tools/steps/check-kit "$kit" $bin
  is_upgraded_from "$1" || { echo "this run tests the rolling upgrades of other kits"; return; }
  find_programs "$1" "the rolling upgrade" || return 0
  tests own_network env OLD="$old" "$kit/rolling" $bin
}

describe upgrade slow releases "rolling upgrades while flows run, and from the previous release under every write method" \
  "both from every release"
step_upgrade() {
  local kit old from=("${earlier_kits[@]}")
  [ "$full" = yes ] || from=("${from[-1]}")
  for kit in "${from[@]}"; do
    echo "from ${kit##*/}"
    find_programs "$kit" "the upgrade under every write method" || continue
    tests own_network tools/rolling "$old" $bin
  done
  # The first two releases have no flows.
  for kit in "${kits[@]:2}"; do
    is_upgraded_from "$kit" || continue
    echo "flows from ${kit##*/}"
    find_programs "$kit" "the upgrade of flows" || continue
    tests tools/upgrade/flows.py "$old" $bin
  done
}

describe failover slow failover "what clients see when the leader or all nodes are killed" \
  "altered bytes, SIGTERM of all nodes, bad disks, consumers; as root: power, clocks, networks, a slow loop"
step_failover() {
  local scenarios=(leader-kill-mixed all-down)
  [ "$full" = no ] || scenarios+=(bad-links stop-all failing-sync outlasts-majority never-twice consumer-kills)
  if [ "$full" = yes ]; then
    scenarios+=(slow-cluster uneven-syncs slow-election hung-reads hung-writes hung-worker)
    if is_root; then
      scenarios+=(power-cut clock-jump wrong-clock stop-cut-off wrong-mtu wrong-mtu-inbound limping-leader)
    else
      skip "power cuts, clocks, network faults and ptrace need root"
    fi
  fi
  CARILLON_BIN=$PWD/$bin tests tools/failover --build none run "${scenarios[@]}" --tries 1 --quiet
}

describe cost slow performance "instruction and allocation budgets of the unoptimized build" "those of a release build"
step_cost() {
  tests tools/cost --check --fast --bin $bin
  [ "$full" = no ] || tests tools/cost --check
}

# The steps that only --full and --step run

describe languages full clients "the examples in Go and Java, while the leader is killed"
step_languages() { python_tests library test_languages; }

describe swift-library full library "a package outside the checkout that depends on the library by a git URL"
step_swift_library() { tests Tests/PackageTests/swift-library $bin; }

describe story full package "as root: the manual's procedures on a busy cluster, from one machine to a restore"
step_story() {
  is_root || { skip "the package tests need root"; return; }
  tests Tests/PackageTests/run --bin $bin test_story
}

describe engines full engines "as root: the image, Compose, the chart, jobs in containers and a release, on Docker and Kubernetes"
step_engines() {
  is_root || { skip "the engine tests need root"; return; }
  [ -d /sys/fs/cgroup/memory ] || { skip "the engine tests need cgroup v1 or the hybrid layout"; return; }
  tests Tests/EngineTests/run --bin $bin
}

describe version-rules full releases "shifting each rule of the newest released machine version fails a replay"
step_version_rules() { tests tools/shift-rules; }

describe neighbours full performance "one client's latency while others send large requests, on a release build"
step_neighbours() { tests tools/soak neighbours --short; }
