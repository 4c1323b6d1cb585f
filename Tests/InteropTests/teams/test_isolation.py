"""One team calls every method and opens every page, and neither sees nor changes another team's records.

CARILLON_SEED selects other requests."""

import contextlib
import json
import os
import unittest
from collections import defaultdict
from http.client import HTTPConnection

from company import Company
from fields.api import METHODS, encoded, is_write
from fields.trial import pruned
from nodes import eventually
from samples import SAMPLE, one_in
from stranger import PAST, Stranger, serialized
from walk import ROUTES, Walk, route_of

SEED = int(os.environ.get("CARILLON_SEED", 0))
# How many pages of each kind a crawl opens.
EACH = 4 if SAMPLE is None else 1
NAMES = "team job flow failing gated listener slow host pool secret event consumer schedule".split()
TEXTS = """description label command parameter payload result log error message key note commit sync
    rack config hook""".split()
# Each list, with the kind of its records.
LISTS = {
    "ListJobs": "job",
    "ListExecutions": "execution",
    "ListSchedules": "schedule",
    "ListEvents": "event",
    "ListEventTypes": "event",
    "ListConsumers": "consumer",
    "ListQueues": "queue",
    "ListPools": "pool",
    "ListHolds": "hold",
    "ListSecrets": "secret",
    "ListModules": "module",
    "ListTeams": "team",
    "ListIncidents": "incident",
    "ListSilences": "silence",
    "ListOperations": "operation",
    "ListHosts": "host",
    "ListWorkers": "worker",
}
# These change with the time alone.
MOVING = {"seen_time", "detail", "duration", "oldest_age", "counting"}
# A team can call these for its own records only once, so they come last.
FINAL = "Delete", "Disable", "Rename", "Purge", "Close", "Discard", "Cancel"


def marks(prefix):
    return {word: f"{prefix}{word}0" for word in NAMES + TEXTS}


OWN, MARKS = marks("open"), marks("hush")


def marks_in(data):
    return {mark for mark in MARKS.values() if mark.encode() in data}


def populate(company, m):
    """Creates a team that has one record of each kind, with the names and texts in `m`."""

    def do(line, *more, **options):
        return person(line.format(**m), *more, **options)

    team, roles = m["team"], ("operators", "approvers", "viewers", "syncers")
    members = " ".join(f"--{role} {team}-dev" for role in roles)
    company.admin(f"team create {team} {members} --description {m['description']}")
    company.admin(f"access grant {team}-dev worker --team {team}")
    company.join(m["host"], f"--team {team} --label rack={m['rack']}")
    person = company.person(f"{team}-dev")
    event, report = f"{team}.{m['event']}", {"progress": 5, "message": m["message"]}
    listener = {"name": m["listener"], "event": event, "handler": "a.sh", "config": [m["config"]]}
    failing = {"name": m["failing"], "event": event, "command": f"echo {m['error']} >&2; exit 3"}
    # Only a job with notification settings has incidents.
    failing |= {"retries": 0, "notify": {"startWithin": "2h"}}
    person.deploy(
        team, listeners=[listener, failing], files={"a.sh": f"#!/bin/sh\n# {m['hook']}\ncat"}
    )
    do("secret set {team}/{secret} --description {description}", stdin="open-sesame")
    do("pool create {team}.{pool} --units 2 --description {description}")
    do("event type create {team}.{event} --description {description}")
    do("consumer create {team}.{consumer} --events {team}.{event} --description {description}")
    do(
        "job create {job} --description {description} --label a={label} --param p={parameter}"
        " --secret {team}/{secret}=S --pool {team}.{pool} --command",
        f"echo {m['log']}; echo '\"{m['result']}\"' >&3 # {m['command']}",
    )
    do("job create {flow} --step {job}")
    do("job create {gated} --command true --approval operator")
    do("job create {slow} --command", f"echo '{json.dumps(report)}' >&4; exec sleep 3600")
    do("schedule create {schedule} --job {job} --cron '0 0 29 2 *' --description {description}")
    do("run {flow} --wait")
    do("run {job} --wait --payload", json.dumps({"p": m["payload"]}))
    do("run {gated}")
    running = person.start(m["slow"])
    do("event publish {team}.{event} --key {key} --payload", json.dumps([m["payload"]]))
    do("silence create --job {gated} --for 2d --note {note}")
    hold = json.dumps({"hold": {"seconds": 3600, "scope": "job", "snooze": True}})
    do("job create {job}-held --command", f"echo '{hold}' >&4")
    do("run {job}-held")

    caller = Stranger(company.endpoints, person.token)
    caller.read("RecordSync", team=team, sync={"commit": m["commit"], "error": m["sync"]})
    backfill = caller.read("BackfillSchedule", schedule=f"{m['job']}/{m['schedule']}", range=PAST)
    person.ended(m["listener"])
    for name in "ListIncidents", "ListHolds":
        eventually(name, lambda name=name: caller.read(name), 60)
    eventually("progress", lambda: "progress" in person.get(f"execution get {running}"))
    eventually("the backfill", lambda: "endTime" in person.get(f"operation get {backfill['id']}"))
    return caller


def records(caller, name):
    found = caller.read(name, page_size=1000)
    return next((value for value in found.values() if isinstance(value, list)), [])


def references(admin, address):
    """Returns the names and IDs of both teams' records. They include sessions and fencing tokens."""
    known = defaultdict(set)
    for name, kind in LISTS.items():
        found = records(admin, name)
        # The system events are many, and alike.
        for one in found if name != "ListEvents" else {e["name"]: e for e in found}.values():
            known[kind] |= {one["id"]} if "id" in one else set()
            if "name" in one and not one.get("system"):
                known[kind].add(
                    f"{one['job']}/{one['name']}" if kind == "schedule" else one["name"]
                )
            known["bundle"] |= {one["bundle"]} if isinstance(one.get("bundle"), str) else set()
    for one in admin.read("ListExecutions", state="RUNNING")["executions"]:
        [attempt] = admin.read("GetExecution", execution=one["id"])["attempts"]
        known["session"].add(attempt["session"])
        known["fence"].add(attempt["token"])
    known["selector"] = {f"host = {host}" for host in known["host"]} | {"rack"}
    known["filter"] = {f'job = "{job}"' for job in known["job"]} | {'name != "a"'}
    known["owner"] = {f"team/{m['team']}" for m in (OWN, MARKS)}
    known["principal"] = known["principals"] = {f"{m['team']}-dev" for m in (OWN, MARKS)}
    known["address"] = {address}
    known["event"] |= {"**", "execution.*"}
    known["job"].add("fresh")
    for module in (OWN["team"], OWN["team"] + ".more", MARKS["team"]):
        for m in OWN, MARKS:
            job = {"name": "fresh", "steps": [{"name": m["job"]}], "queue": m["team"]}
            listener = {"name": m["listener"], "event": f"{m['team']}.*", "command": "true"}
            for part in {"jobs": {"handlers": [job]}}, {"events": {"listeners": [listener]}}:
                known["manifest"].add(encoded(json.dumps({"name": module, "capabilities": part})))
    return {kind: sorted(values) for kind, values in known.items() if values}


class Isolation(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.company = company = cls.enterClassContext(Company())
        cls.owner, cls.other = populate(company, MARKS), populate(company, OWN)
        admin = Stranger(company.endpoints, company.admin.token)
        known = references(admin, company.endpoints)
        company.admin("settings set session_ttl=10m")
        hello = {"name": "stranger", "capacity": 1, "any_handler": True}
        known["session"].append(cls.other.read("OpenSession", hello=hello)["welcome"]["session"])
        for caller in cls.owner, cls.other, admin:
            cls.addClassCleanup(caller.channel.close)
            caller.known = known
            caller.random.seed(SEED)
        # The marked names that the other team has put into its own records.
        cls.stored = set()

    def test_a_crawl_of_the_console_finds_nothing_of_another_team(self):
        def crawl(caller, starts=(), more=()):
            connection = HTTPConnection("127.0.0.1", self.company.port, timeout=60)
            with contextlib.closing(connection):
                walk = Walk(connection, f"__Host-carillon={caller.token}")
                pages = list(walk.pages("/", "/search?q=0", *starts, each=EACH))
                links = {link for page in pages for link in page.links if is_download(link)}
                return pages + [walk.fetch(address) for address in sorted({*links, *more})]

        def is_download(link):
            route = route_of(link[1:].partition("?")[0])
            return ROUTES.get(route) == "data" and not route.endswith("follow")

        owned = crawl(self.owner, [f"/jobs/{MARKS['job']}"])
        shown = marks_in("".join(page.text for page in owned).encode())
        self.assertEqual(set(MARKS.values()) - shown, {MARKS["hook"]}, "only a bundle has no page")
        leaks = {}
        for page in crawl(self.other, ["/search?q=hush"], [page.address for page in owned]):
            self.assertLess(page.status, 500, page.address)
            if (
                found := marks_in(page.text.encode())
                - marks_in(page.address.encode())
                - self.stored
            ):
                leaks[page.address] = found
        self.assertEqual(leaks, {})

    def calls(self):
        """A name that the team has stored no longer counts as a leak, so it sends names late."""
        ids = [one["id"] for name in LISTS for one in records(self.other, name) if "id" in one]
        own = [text.encode() for text in (*ids, *OWN.values())]

        def stage(call):
            name, sent = call[0], serialized(*call)
            if not is_write(METHODS[name]):
                return 0
            if name.startswith(FINAL) and any(text in sent for text in own):
                return 3
            return 2 if marks_in(sent) else 1

        calls = [
            (name, request)
            for name, method in METHODS.items()
            for request in one_in(3, self.other.requests(method))
        ]
        self.other.random.shuffle(calls)
        return sorted(calls, key=stage) + [(name, {}) for name in LISTS]

    def test_no_call_shows_or_changes_the_records_of_another_team(self):
        def state():
            return {name: pruned(records(self.owner, name), MOVING) for name in LISTS}

        before, leaks, succeeded = state(), {}, set()
        for name, request in self.calls():
            sent, status, _, received = self.other.send(name, request)
            self.assertNotIn(status, ("INTERNAL", "UNKNOWN", "UNAUTHENTICATED"), (name, request))
            if found := marks_in(received) - marks_in(sent) - self.stored:
                leaks.setdefault((name, *sorted(found)), f"{request}: {status}: {received[:300]}")
            if status == "OK":
                succeeded.add(name)
                if is_write(METHODS[name]) and not request.get("validate_only"):
                    self.stored |= marks_in(sent)
        with self.subTest("answers", seed=SEED):
            self.assertEqual(leaks, {})
        self.assertEqual(state(), before, f"seed {SEED}")
        self.assertGreater(len(succeeded), 70, sorted(succeeded))

    def test_the_owner_reads_every_mark_with_the_same_requests(self):
        shown = set()
        for name in [*LISTS, "GetExecution", "GetTeam", "DownloadBundle"]:
            for request in self.owner.requests(METHODS[name]):
                sent, _, _, received = self.owner.send(name, request)
                shown |= marks_in(received) - marks_in(sent)
        self.assertEqual(shown, set(MARKS.values()))
