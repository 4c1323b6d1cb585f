# shellcheck shell=bash
# The three fixed lists of tools/test. steps.sh says what each step runs, and schedule.sh in which order.

steps=()
declare -A first_list=() ci_cases=()

# step NAME LIST [CASE...]
# LIST is the shortest list that has the step: `core` (a plain tools/test), `ci` or `full`. The cases are the Python
# modules, classes or tests, or the scenarios, to which the step is limited unless --full is given.
step() { steps+=("$1") first_list[$1]=$2 ci_cases[$1]=${*:3}; }

# is_in_list STEP LIST
is_in_list() { [ "$2" = full ] || is_among "${first_list[$1]:-}" core "$2"; }

step check         core
step core          core
step smoke         core
step seeds         core

step unit          ci
step unit-io       ci
step scripts       ci
step fuzz          ci
step simulator     ci
step failpoints    ci
step power-cuts    ci
step commands      ci
step processes     ci
step load          ci
step failover      ci  leader-kill-mixed all-down
step python        ci  test_life test_grpc_interop fields.test_fields
step rest          ci  test_endpoints test_access test_document test_job_files test_secrets
step console       ci  test_jobs test_access test_pages.Routes test_pages.Pages.test_without_scripts
step handlers      ci  test_functions test_flows test_launch test_once test_guide test_credentials
step launchers     ci  test_launchers
step notices       ci  test_delivery test_sending
step teams         ci  test_boundaries test_isolation test_passwords
step enrolment     ci  test_closed test_tickets test_authority.Import test_authority.Replace test_upgrade.Closing
step backups       ci  test_daily.Daily test_destinations.Bucket test_restore.WithTheKey test_restore.WithoutTheKey \
  test_recover.Recover test_repeats.ByDefault
step bucket        ci  test_amazon.OneNode
step py-library    ci  test_session test_values test_masking test_client test_worker test_spellings test_guide test_logins
step node          ci
step django        ci  test_backend test_deploys test_login test_types
step conformance   ci  python
step alarms        ci  test_files
step containers    ci
step package       ci  test_contents test_service.OneMachine
step hosts         ci  test_groups.InTheRootGroup test_groups.AloneInItsGroup.test_a_plain_user_in_a_delegated_group
step kits          ci
step upgrade       ci
step conversion    ci  test_workloads test_crashes.Crashes.test_the_converting_node_is_killed_at_a_failpoint \
  test_previous.Previous.test_nodes_that_were_killed_before_their_first_flush_open test_clean_stop

step languages     full
step swift-library full
step story         full
step engines       full
step shipped       full
step cost          full
step neighbours    full

# The test targets of the step `core`. The steps `unit` and `unit-io` run all other unit tests.
# shellcheck disable=SC2034 # steps.sh uses it
core_targets=(TidyTests AdviceTests RaftTests JournalTests StorageTests CronTests SchedulerTests ReplicaTests ReleasedLogTests)
