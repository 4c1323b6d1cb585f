"""Teams exist only with access control, which the node of these cases does not have."""

from .cases import CASES, Tested

MANAGED = "test_api.py:test_a_team_is_created_changed_and_deleted"
ASSIGNED = "test_api.py:test_hosts_are_given_shared_and_taken_away"
LISTED = "test_api.py:test_teams_are_listed_in_pages"
BOUND = "test_api.py:test_a_binding_is_limited_to_a_team"
BOUNDARY, SELF_SERVICE = "test_boundaries.py:test_", "test_self_service.py:test_"
TEAM = {
    MANAGED: "team.name team.description team.labels team.operators team.viewers validate_only",
    ASSIGNED: "team.hosts",
    SELF_SERVICE + "only_the_teams_approvers_approve": "team.approvers",
    SELF_SERVICE + "a_second_sync_changes_nothing": "team.syncers",
    BOUNDARY + "a_team_uses_only_what_it_was_given": "team.queues team.pools team.jobs",
    BOUNDARY + "a_team_gets_a_secret_of_the_cluster_only_after_a_grant": "team.secrets",
    BOUNDARY + "a_team_neither_starts_nor_hears_the_events_of_another": "team.listens team.emits",
}

for name, tests in [
    ("CreateTeam", TEAM),
    ("UpdateTeam", TEAM),
    ("UpdateTeam", {MANAGED: "update_mask expected_version"}),
    ("GetTeam", {MANAGED: "team"}),
    ("DeleteTeam", {MANAGED: "team expected_version validate_only"}),
    ("ListTeams", {LISTED: "page_size page_token filter order_by"}),
    (
        "RecordSync",
        {SELF_SERVICE + "the_git_sync_module_syncs_each_team": "team sync.commit sync.error"},
    ),
    ("AssignHost", {ASSIGNED: "host owners.teams owners.shared validate_only"}),
    ("AddHost", {ASSIGNED: "owners.teams owners.shared"}),
    ("CreateBinding", {BOUND: "binding.team"}),
    ("CreateToken", {BOUND: "binding.team"}),
]:
    for test, fields in tests.items():
        case = Tested(f"InteropTests/teams/{test}")
        CASES.setdefault(name, {}).update(dict.fromkeys(fields.split(), case))

ENROLS = "test_tickets.py:test_a_ticket_works_for_one_key_and_is_no_token"
BINDS = "test_tickets.py:test_name_and_labels_belong_to_the_credential"
REPLACES = "test_tickets.py:test_nodes_get_the_keys_and_a_replaced_or_removed_one_stays_out"
POOLS = "test_tickets.py:test_a_pool_adds_general_workers_that_cannot_claim_a_host"
LOGS_IN = "test_closed.py:test_a_worker_that_an_admin_starts_enrols_and_needs_the_login_only_once"
IMPORTS = "test_authority.py:test_an_imported_ca_renews_and_enrols_without_a_restart"
for name, prefix, test, fields in [
    ("Enrol", "", ENROLS, "ticket public_key hosts"),
    ("ReplaceAuthority", "", IMPORTS, "private_key"),
    ("CreateToken", "token.machine.", BINDS, "kind=WORKER name labels ticket"),
    ("CreateToken", "token.machine.", REPLACES, "kind=NODE replaces_live_member"),
    ("CreateToken", "token.machine.", POOLS, "kind=POOL"),
    ("CreateToken", "token.machine.", LOGS_IN, "host"),
]:
    case = Tested(f"InteropTests/enrolment/{test}")
    CASES.setdefault(name, {}).update({prefix + field: case for field in fields.split()})
