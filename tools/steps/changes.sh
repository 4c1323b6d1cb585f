# shellcheck shell=bash
# Finds the slow steps and the test targets that cover the files changed on this branch, so that a plain tools/test
# runs them too.

# Each row has the form "STEPS: PATH", where PATH is a file or directory that the steps test.
watched_paths=(
  'scripts: '{.ci,tools/{test,steps,kits,generate,generator,release,releasing},Tests/{RunnerTests,GeneratorTests}}
  'simulator: 'Sources/2-Core/{Raft,StateMachine,Replica,Scheduler,Journal,Cron}
  'simulator: 'Sources/6-Lab/{Simulator,Checkers,Workload,simulate}
  'cost: 'Sources/{1-Values/{Units,Messages},2-Core/{Raft,Journal,StateMachine,Scheduler,Replica}}
  'cost: '{Sources/{3-IO/{Storage,HTTP2,GRPC},4-Runtime/{Node,Services}},tools/cost,tools/costs}
  'failpoints power-cuts: '{Sources/3-IO/Storage,Sources/2-Core/Journal,Tests/5-Programs/ProcessTests/Failpoints}
  'fuzz: '{Sources/3-IO/{HTTP2,YAML},Sources/2-Core/{JSONSchema,JobImport,Cron},Tests/6-Lab/Fuzz}
  'load processes: '{Sources/4-Runtime/Node,Tests/5-Programs/ProcessTests}
  'commands: '{Sources/5-Programs/{Control,ControlMain,clusterd,clusterctl},Sources/0-System/CLazyRocksDB}
  'commands: '{Tests/5-Programs/ProcessTests,docs/start/tutorial.md}
  'python: '{Sources/3-IO/{GRPC,HTTP2},Sources/4-Runtime/Services,proto/carillon}
  'py-library: '{proto/python,docs/guides/{python,python-application,node}.md,Tests/InteropTests/library}
  'py-library: 'docs/guides/python-{jobs,workers}.md
  'node: '{proto/node,docs/guides/node.md,Tests/InteropTests/library/test_node.py}
  'django: '{proto/python,docs/guides/django.md,Tests/InteropTests/django-tasks}
  'rest: '{Sources/4-Runtime/Gateway,Sources/2-Core/APISchema,Sources/3-IO/{YAML,JobFiles},Sources/5-Programs/Control/JobFiles}
  'rest: '{cluster/examples/git-sync,Tests/InteropTests/rest}
  'handlers: '{Sources/3-IO/{Functions,Sandbox},Sources/4-Runtime/Worker,Sources/0-System/CLinux}
  'handlers: '{Tests/InteropTests/handlers,cluster/examples/{nightly-etl,rolling-restart}}
  'handlers: 'Sources/5-Programs/Control/Commands/Inventory
  'launchers: '{cluster/launchers,Sources/4-Runtime/Worker/Launchers,Tests/InteropTests/launchers}
  'bucket: '{Sources/3-IO/Curl,Sources/{2-Core/StateMachine/Runs,4-Runtime/Services}/LogArchive,Tests/InteropTests/bucket}
  'conformance: '{proto/{python,node},Sources/4-Runtime/{Carillon,Worker},Sources/3-IO/Functions}
  'conformance: '{Tests/{ConformanceTests,4-Runtime/ScriptedWorker},tools/conformance}
  'teams: '{Sources/2-Core/StateMachine/Oversight/{Access,Teams},cluster/examples/git-sync,Tests/InteropTests/teams}
  'notices: '{Sources/3-IO/Notifications,Tests/InteropTests/notices}
  'console: '{Sources/4-Runtime/Console,Sources/3-IO/OpenID,Tests/InteropTests/console}
  'alarms: '{cluster/monitoring,Tests/InteropTests/monitoring}
  'package: '{cluster/package,tools/package,Tests/PackageTests}
  'containers: '{cluster/{container,helm,kubernetes},Tests/{ChartTests,PackageTests/container}}
  'hosts: '{Sources/3-IO/Sandbox,Sources/0-System/CLinux,Sources/4-Runtime/Worker,Tests/HostTests}
  'failover: '{Sources/6-Lab/{FaultLab,failover},cluster/scenarios}
  'upgrade: '{tools/rolling,tools/upgrade,proto/carillon,Sources/2-Core/StateMachine/Runs/Flows}
)

# Prints the files that have changed, committed or not, since this branch left the upstream branch. In a fresh clone
# origin/HEAD is the commit that is checked out, so nothing has changed.
changed_files() {
  local base
  base=$(git merge-base HEAD origin/HEAD 2>/dev/null || git merge-base HEAD origin/main 2>/dev/null) || return 0
  git diff --name-only --no-renames "$base"
  git ls-files --others --exclude-standard
}

changed_steps() {
  local row files
  files=$'\n'$(changed_files | sed 's,$,/,')
  for row in "${watched_paths[@]}"; do
    [[ $files != *$'\n'"${row#*: }"/* ]] || tr ' ' '\n' <<<"${row%%:*}"
  done | sort -u
}

# importers MODULE DIRECTORY...: prints the names of those target directories that import the module.
importers() {
  { grep -rlsE --include='*.swift' "^(@\w+ |\w+ )*import (\w+ )?$1(\.|$)" "${@:2}" || true; } | cut -d / -f 3 | sort -u
}

# covering_targets MODULE: prints the test targets that import the module. If there are none, prints those that cover
# the modules which import it.
covering_targets() {
  local module
  ! importers "$1" Tests/[0-9]*/*Tests | grep . || return 0
  for module in $(importers "$1" Sources/*/*); do covering_targets "$module"; done
}

# Prints the test targets that have changed, or that cover a changed module.
changed_targets() {
  local name
  for name in $(changed_files | grep -E '^(Sources/|Tests/([0-9]|Support/))' | cut -d / -f 3 | sort -u); do
    if [[ $name == *Tests ]]; then echo "$name"; else covering_targets "$name"; fi
  done | sort -u
}
