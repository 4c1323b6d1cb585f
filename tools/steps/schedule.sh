# shellcheck shell=bash
# Defines the order of the steps, and which of them run in parallel.

run_schedule() {
  # New headers would make a running build start over, so Debian packages come first. They are installed in the
  # foreground, because sudo may ask for a password.
  ! is_selected packages || run_step packages
  stop_on_failure
  side_by_side build 'setup check'
  stop_on_failure

  alone swift
  side_by_side core 'smoke seeds'
  side_by_side 'unit fuzz containers' 'unit-io scripts'
  alone simulator

  # These steps mostly wait. The lanes take about equally long, and keep fault injection and the browser apart.
  side_by_side 'failpoints power-cuts teams console' 'commands processes rest enrolment backups' \
    'handlers python launchers notices django bucket'
  # Each of these lanes needs a whole CPU, and the package's test limits the time until a first job runs.
  side_by_side package hosts
  side_by_side 'kits upgrade conversion' 'conformance py-library node'

  # These steps need an idle machine: they check latencies, count client errors, or expect that no alarm fires.
  alone load failover alarms languages story engines
  # These steps make builds of their own.
  alone swift-library shipped cost neighbours
}
