# shellcheck shell=bash disable=SC2154 # tools/test sets the options
# Defines what each step of tools/test runs. docs/internals/testing.md describes their subjects.

bin=.build/debug

is_full() { [ "$list" = full ]; }
is_root() { [ "$(id -u)" -eq 0 ]; }
has_cgroup_v1() { [ -d /sys/fs/cgroup/memory ]; }

# Succeeds if a selected step is not in the core. Such steps need more packages and more programs.
has_slow_steps() {
  local name
  for name in "${selected[@]}"; do ! is_among "${first_list[$name]:-}" ci full || return 0; done
  return 1
}

# swift_tests GROUP [OPTION...]: runs one group of Swift tests. A test's tags determine its group; see swift_tests.py.
swift_tests() {
  local flags=()
  ! is_full || flags=(--full)
  tests python3 -u tools/steps/swift_tests.py "$@" "${flags[@]}"
}

# choose_cases CASE...: sets $cases to the given ones, unless lists.sh limits the running step to fewer.
choose_cases() {
  cases=("$@")
  is_full || [ -z "${ci_cases[$step]}" ] || read -ra cases <<<"${ci_cases[$step]}"
}

# modules DIR [OMITTED...]: prints the Python test modules in DIR, so that --full runs a new module without an edit.
modules() {
  local name
  for name in $(basename -s .py "$1"/test_*.py); do is_among "$name" "${@:2}" || echo "$name"; done
}

# choose_modules DIR [OMITTED...]
choose_modules() {
  mapfile -t cases < <(modules "$@")
  choose_cases "${cases[@]}"
}

interop() { tests Tests/InteropTests/run --bin $bin "$@"; }

# python_suite SUITE [OMITTED...]: omits the modules that belong to other steps.
python_suite() {
  choose_modules "Tests/InteropTests/$1" "${@:2}"
  interop "$1" "${cases[@]}"
}

# Preparation

run_setup() {
  local flags=(--unit-tests)
  ! has_slow_steps || flags=(--tests)
  ! is_selected hosts || ! is_root || flags+=(--emulator)
  ! is_selected languages || flags+=(--languages)
  ! { is_selected django || is_selected conformance; } || flags+=(--django)
  ! is_selected node || flags+=(--node)
  ! is_selected engines || ! is_root || flags+=(--engines)
  ! is_selected shipped || ! is_root || flags+=(--lintian)
  ! is_selected cost || flags+=(--cost)
  ! is_selected failover || ! is_full || flags+=(--faults)
  tools/setup "${flags[@]}" "$@"
}

step_packages() { run_setup --debian-only; }

# This step runs beside the build, so it writes only to .venv* and .build.
step_setup() {
  run_setup
  if is_selected package && is_root; then
    Tests/PackageTests/bare-root "${CARILLON_TEST_ROOT:-.build/bare-root}" systemd ||
      echo "the step 'package' will try again to create the test root file system"
  fi
}

step_build() {
  local flags=(--tests "${core_targets[@]}" clusterd clusterctl simulate)
  ! has_slow_steps || flags=(--tests simulate bench fuzz grpc-interop)
  ! has_slow_steps || ! is_full || flags=(--tests)
  ! is_selected swift || flags=(--tests --lean)
  [ -z "$target" ] || flags=(--only "$target")
  # Remove the progress lines, which would bury real messages, and the warning that --only always causes.
  tools/build "${flags[@]}" 2>&1 >/dev/null | sed -uE '/^\[[0-9]+\/[0-9]+\] /d; /^warning: --multiroot-data-file /d'
}

# Runs the test target and the regular expressions that were given as filters.
step_swift() {
  local pattern flags=(--bin "$bin")
  [ -z "$target" ] || [ "$build" = no ] || flags=(--bin ".build/only/$target/debug")
  [ "$list" = ci ] || flags+=(--full)
  [ -z "$target" ] || flags+=(--targets "$target")
  for pattern in "${patterns[@]}"; do flags+=(--filter "$pattern"); done
  swift_tests all "${flags[@]}"
}

# Static checks and unit tests

step_check() { tools/check --no-build; }
step_core() { swift_tests all --targets "${core_targets[@]}"; }
step_unit() { swift_tests unit --except "${core_targets[@]}"; }
step_unit_io() { swift_tests unit-io --except "${core_targets[@]}"; }

step_scripts() {
  tests python3 -B -m unittest discover -v -s Tests/RunnerTests
  tests python3 -B -m unittest discover -v -s Tests/GeneratorTests
}

step_fuzz() {
  local inputs=300
  ! is_full || inputs=20000
  tests tools/fuzz --bin $bin --seed 1 --inputs $inputs
}

# The simulator

# seed_range OFFSET COUNT: prints COUNT seeds from the sample's block of 100, which lies within the seeds of --full.
seed_range() {
  local first=$((${CARILLON_SAMPLE:-0} % 20 * 100 + $1))
  echo "$first..$((first + $2 - 1))"
}

step_seeds() {
  # Overwrite freed memory, so that a use after free crashes reliably.
  tests env GLIBC_TUNABLES=glibc.malloc.tcache_count=0 MALLOC_PERTURB_=165 \
    tools/simulate --debug --no-build --seeds "$(seed_range 0 20)"
}

step_simulator() {
  if is_full; then
    tests tools/simulate --seeds 0..1999
    tests tools/simulate graphs --count 2000
    tests tools/simulate times --count 2000
    tests tools/simulate --determinism --seeds 0..23
  else
    tests tools/simulate --debug --no-build --determinism --seeds "$(seed_range 20 2)"
    tests tools/simulate --debug --no-build --seeds "$(seed_range 20 10)"
  fi
}

# Real processes under faults

step_load() { swift_tests load; }
step_processes() { swift_tests processes; }
step_commands() { swift_tests commands; }

step_failpoints() {
  is_full || export CARILLON_FAILPOINTS=sample CARILLON_SEED=$CARILLON_SAMPLE
  swift_tests failpoints
}

step_power_cuts() {
  local points=2
  ! is_full || points=6
  tests tools/powercut --no-build --seed 1 --points $points
}

step_failover() {
  choose_cases leader-kill-mixed all-down bad-links stop-all failing-sync outlasts-majority never-twice \
    consumer-kills slow-cluster uneven-syncs slow-election hung-reads hung-writes hung-worker
  if is_full && is_root; then
    cases+=(power-cut clock-jump wrong-clock stop-cut-off wrong-mtu wrong-mtu-inbound limping-leader)
  elif is_full; then
    skip "power cuts, clocks, network faults and ptrace need root"
  fi
  CARILLON_BIN=$PWD/$bin tests tools/failover --build none run "${cases[@]}" --tries 1 --quiet
}

# Clients and features on real nodes

step_smoke() { python_suite smoke; }
step_rest() { python_suite rest; }
step_console() { python_suite console; }
step_handlers() { python_suite handlers; }
step_notices() { python_suite notices; }
step_enrolment() { python_suite enrolment; }
step_backups() { python_suite backups; }
step_teams() { python_suite teams; }
step_bucket() { python_suite bucket; }
step_alarms() { python_suite monitoring; }
step_django() { python_suite django-tasks; }
step_py_library() { python_suite library test_node test_languages; }
step_languages() { interop library test_languages; }

step_python() {
  mapfile -t cases < <(modules Tests/InteropTests/fields | sed 's/^/fields./'; modules Tests/InteropTests)
  choose_cases "${cases[@]}"
  interop grpc "${cases[@]}"
}

step_launchers() {
  is_root || { skip "the launcher tests need root"; return; }
  python_suite launchers
}

step_node() {
  choose_cases test_node
  PATH=$PWD/.venv-node/old/bin:$PATH interop library "${cases[@]}"
  ! is_full || PATH=$PWD/.venv-node/new/bin:$PATH interop library test_node.Package
}

step_conformance() {
  choose_cases python node swift
  tests tools/conformance --bin $bin --library "${cases[@]}"
  ! is_full || tests tools/conformance --bin $bin --handlers
}

step_swift_library() { tests Tests/PackageTests/swift-library $bin; }

# Packages and hosts

step_containers() {
  choose_modules Tests/ChartTests
  tests Tests/ChartTests/run "${cases[@]}"
  tests .venv/bin/python -B -m unittest discover -v -s Tests/PackageTests/container
}

step_package() {
  is_root || { skip "the package tests need root"; return; }
  choose_modules Tests/PackageTests test_story
  tests Tests/PackageTests/run --bin $bin "${cases[@]}"
}

step_story() {
  is_root || { skip "the package tests need root"; return; }
  tests Tests/PackageTests/run --bin $bin test_story
}

step_shipped() {
  local deb
  is_root || { skip "the package tests need root"; return; }
  deb=$(tools/package --out "$work/shipped" --only deb)
  choose_modules Tests/PackageTests test_story
  tests Tests/PackageTests/run --all --bin .build/release --deb "$deb" "${cases[@]}"
}

step_hosts() {
  local with_systemd=(test_systemd test_launchers test_profile)
  is_root || { skip "the emulated host needs root"; return; }
  choose_modules Tests/HostTests "${with_systemd[@]}"
  tests Tests/HostTests/run --bin $bin "${cases[@]}"
  ! is_full || tests Tests/HostTests/run --bin $bin --systemd "${with_systemd[@]}"
}

step_engines() {
  is_root || { skip "the engine tests need root"; return; }
  has_cgroup_v1 || { skip "the engine tests need cgroup v1 or the hybrid layout"; return; }
  choose_modules Tests/EngineTests
  tests Tests/EngineTests/run --bin $bin "${cases[@]}"
}

# Earlier releases

step_kits() { tests Tests/ReleaseTests/run --bin $bin; }

step_upgrade() {
  local flags=()
  [ -n "${CARILLON_PREVIOUS_RELEASE:-}" ] || { skip "CARILLON_PREVIOUS_RELEASE is not set"; return; }
  ! is_full || flags=(--full)
  choose_modules Tests/ReleaseTests/upgrades
  tests Tests/ReleaseTests/upgrade --bin $bin "${flags[@]}" "${cases[@]}"
}

step_conversion() {
  local flags=(--seed "${CARILLON_SAMPLE:-1}")
  [ -n "${CARILLON_OLD_RELEASES:-}" ] || { skip "CARILLON_OLD_RELEASES is not set"; return; }
  ! is_full || flags+=(--full)
  choose_modules Tests/ReleaseTests/conversions
  tests Tests/ReleaseTests/conversion --bin $bin "${flags[@]}" "${cases[@]}"
}

# Performance, on a release build

step_cost() { tests tools/cost --check; }
step_neighbours() { tests tools/soak neighbours --short; }
