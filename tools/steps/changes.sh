# shellcheck shell=bash
# Finds the slow steps that test files changed on this branch, so that a plain tools/test runs those steps too.

# Each row has the form "STEPS: PATH", where PATH is a file or directory that the steps test.
watched_paths=(
  'simulator: Sources/'{Raft,StateMachine,Replica,Scheduler,Journal,Cron,Simulator,Checkers,Workload,simulate}
  'failpoints power-cuts: '{Sources/{Storage,Journal},Tests/ProcessTests/Failpoints}
  'fuzz: '{Sources/{HTTP2,JSONSchema,JobImport,Cron,YAML},Tests/Fuzz}
  'load processes: '{Sources/Node,Tests/ProcessTests}
  'commands: '{Sources/{Control,clusterd,clusterctl,CLazyRocksDB},Tests/ProcessTests}
  'python: '{Sources/{GRPC,HTTP2,Services},proto/carillon}
  'py-library: '{proto/python,docs/guides/{python,python-application,node}.md,Tests/InteropTests/library}
  'rest: '{Sources/{Gateway,APISchema,YAML,Control/JobFiles},cluster/examples/git-sync,Tests/InteropTests/rest}
  'handlers: '{Sources/{Functions,Worker,Sandbox,CLinux},Tests/InteropTests/handlers}
  'launchers: '{cluster/launchers,Sources/Worker/Launchers,Tests/InteropTests/launchers}
  'notices: '{Sources/Notices,Tests/InteropTests/notices}
  'console: '{Sources/{Console,OpenID},Tests/InteropTests/console}
  'alarms: '{cluster/monitoring,Tests/InteropTests/monitoring}
  'package: '{cluster/{package,container},tools/package,Tests/PackageTests}
  'hosts: '{Sources/{Sandbox,CLinux,Worker},Tests/HostTests}
  'failover: '{Sources/{FaultLab,failover},cluster/scenarios}
  'upgrade: '{tools/{rolling,upgrade},proto/carillon,Sources/StateMachine/Flows}
)

# Prints the steps whose paths have changed, committed or not, since this branch left the upstream branch. In a
# fresh clone origin/HEAD is the commit that is checked out, so nothing has changed.
changed_steps() {
  local base row path
  base=$(git merge-base HEAD origin/HEAD 2>/dev/null || git merge-base HEAD origin/main 2>/dev/null) || return 0
  for row in "${watched_paths[@]}"; do
    path=${row#*: }
    if ! git diff --quiet "$base" -- "$path" || [ -n "$(git ls-files --others --exclude-standard -- "$path")" ]; then
      tr ' ' '\n' <<<"${row%%:*}"
    fi
  done | sort -u
}
