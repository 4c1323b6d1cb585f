"""Three nodes after a clean stop, the same after kill -9 under load, and their backup.

cluster_writer.py writes these archives.
"""

import json
import lzma
from pathlib import Path
from typing import Any

from api import Api, Refused, Worker, plain
from cluster_tables import read_tables
from kit import (
    ADDRESSES,
    ARCHIVE,
    DATA,
    KIT,
    api,
    cluster,
    ctl,
    endpoint,
    executions,
    expected,
    nodes,
    start_node,
    unpack,
    wait_until_ready,
)
from nodes import BIN
from records import compare
from tokens import bearer
from verdict import check, covers, same, until

tables = expected["tables"]
# The first release had no filters, schemas, operations, tokens or module versions.
HAS_OPERATIONS = not KIT.is_before("0.2.0")


def restore_backup() -> None:
    Path("backup.carillon").write_bytes(lzma.decompress((DATA / "backup.carillon.xz").read_bytes()))
    ctl("snapshot inspect backup.carillon")
    ctl(f"snapshot restore backup.carillon --data n1 --name n1 --address {endpoint}")
    nodes.append(start_node(0))
    ctl("member list --wait-voters 1")
    assert api.ClusterService.GetStatus().held, "the restored cluster is not held"
    ctl("release --yes")


def compare_tables() -> None:
    if ARCHIVE == "backup":  # The backup becomes another cluster, with one node.
        del tables["members"], tables["cluster"]
    if ARCHIVE != "killed":  # Outcomes reach back one day, so they need the clock of the kit's day.
        tables.pop("outcomes", None)
        compare(read_tables(tables))
        return
    # The load came after the tables were recorded.
    del tables["cluster"]
    for table, names in {"queues": ("load", "nobody"), "jobs": ("load",)}.items():
        tables[table] = [one for one in tables[table] if one["name"] not in names]
    compare(read_tables(tables), growing=tables.keys() - {"settings"})


if ARCHIVE == "backup":
    restore_backup()
else:
    unpack()
    nodes += [start_node(index, "--join", endpoint) for index in range(3)]
wait_until_ready()
compare_tables()
if ARCHIVE != "killed":
    flags = "--name", "kit", "--endpoint", endpoint, "--data", "w", "--queue", "default"
    cluster.spawn("worker", BIN / "clusterd", "worker", *flags)


def repeat(one: Any) -> Any:
    call = getattr(getattr(api, one["service"]), one["method"])
    try:
        answer = plain(call(metadata={"idempotency-key": one["key"]}, **one["request"]))
        return {"answer": answer}
    except Refused as refusal:
        return {"refused": [refusal.code, refusal.reason]}


def stored(job: str, state: str) -> Any:
    """An execution of before."""
    return next(one for one in tables["executions"] if one["job"] == job and one["state"] == state)


def found_by(text: str) -> Any:
    return api.pages(executions.ListExecutions, "executions", filter=text)


@check("stored indexes find what they found", HAS_OPERATIONS)
def _() -> None:
    for text, fits in {
        'labels.customer = "Müller"': lambda one: one["labels"]["customer"] == "Müller",
        "labels.ticket = t1": lambda one: one["labels"].get("ticket") == "t1",
        "job = invoice AND state = CANCELLED": lambda one: one["state"] == "CANCELLED",
        'error:"disk quota"': lambda one: one["state"] == "FAILED",
    }.items():
        wanted = [
            one["id"] for one in tables["executions"] if one["job"] == "invoice" and fits(one)
        ]
        assert wanted, text
        same([one.id for one in found_by(text)], wanted, text)


@check("a stored schema is enforced, and labels are taken from payloads", HAS_OPERATIONS)
def _() -> None:
    made = executions.Enqueue(job="invoice", payload=b'{"customer":"newcomer","sum":0.3}').execution
    same([one.id for one in found_by("labels.customer = newcomer")], [made])
    try:
        executions.Enqueue(job="invoice", payload=b'{"customer":"4711"}')
        raise AssertionError("a wrong payload is taken")
    except Refused as refusal:
        same((refusal.reason, refusal.fields), ("SCHEMA_MISMATCH", ["payload/customer"]))


@check("a backfill that was under way runs each scheduled time once", HAS_OPERATIONS)
def _() -> None:
    (running,) = [one["id"] for one in tables["operations"] if one["state"] == "RUNNING"]
    worker = Worker(api, "backfills", ["backfilled"])
    for _ in range(3):
        worker.complete(until(lambda: worker.lease(wait=1), "the next due time")[0])
    worker.close()
    covers(
        plain(api.OperationService.WaitOperation(operation=running)),
        {"state": "SUCCEEDED", "done": 3},
    )
    same(
        [plain(one.due.due_time)[:10] for one in found_by("job = backfilled")],
        ["2020-01-03", "2020-01-02", "2020-01-01"],
    )


@check("a stored token names its principal, and its binding counts", HAS_OPERATIONS)
def _() -> None:
    access = api.AccessService
    same(access.WhoAmI(metadata=bearer("night")).principal, "night")
    same(
        [
            access.CheckAccess(principal="night", method="ExecuteJob", resource=job).allowed
            for job in ("invoice", "plain")
        ],
        [True, False],
    )


if ARCHIVE == "killed":
    load = expected["load"]
    every = [
        one
        for one in api.pages(
            executions.ListExecutions, "executions", job="load", include_payloads=True
        )
    ]
    by_number: dict[int, list[Any]] = {}
    for one in every:
        by_number.setdefault(json.loads(one.payload)["marker"], []).append(one)

    @check("every acknowledged execution is there, once")
    def _() -> None:
        for number, execution in load["made"].items():
            same([one.id for one in by_number.get(int(number), [])], [execution], number)
        for number in load["unsure"]:
            assert len(by_number.get(number, [])) < 2, f"{number} is there twice"

    @check("what was acknowledged as completed is, with its result")
    def _() -> None:
        for number in load["done"]:
            one = by_number[number][0]
            same((plain(one)["state"], one.result), ("COMPLETED", one.payload), number)

    @check("acknowledged operations, skips and bindings are there", HAS_OPERATIONS)
    def _() -> None:
        bound = {one.principal for one in api.pages(api.AccessService.ListBindings, "bindings")}
        for number, operation in enumerate(load["operations"], 1):
            same(api.OperationService.WaitOperation(operation=operation).done, 1, operation)
            same(
                [plain(one)["state"] for one in found_by(f'labels.round = "{number}"')],
                ["CANCELLED"],
            )
            assert f"round-{number}" in bound, number
        assert (
            api.ScheduleService.GetSchedule(schedule="managed").skip_next
            >= len(load["operations"])
            > 0
        )

    @check("idempotency keys answer what they answered before")
    def _() -> None:
        for one in expected["keys"]:
            wanted = {name: one[name] for name in ("answer", "refused") if name in one}
            covers(repeat(one), wanted, one["key"])
        for number in list(load["made"])[-20:]:
            again = executions.Enqueue(
                job="load",
                payload=b'{"marker":%d}' % int(number),
                metadata={"idempotency-key": f"load {number}"},
            )
            same(again.execution, load["made"][number], number)

    @check("a write without an answer is made once by its repeat")
    def _() -> None:
        for number in load["unsure"]:
            fields = {"job": "load", "payload": b'{"marker":%d}' % number}
            made = executions.Enqueue(metadata={"idempotency-key": f"load {number}"}, **fields)
            again = [
                one.id
                for one in api.pages(
                    executions.ListExecutions, "executions", job="load", include_payloads=True
                )
                if json.loads(one.payload)["marker"] == number
            ]
            same(again, [made.execution], number)

    @check("leases of the worker that is gone are given out again")
    def _() -> None:
        held = {load["made"][str(number)] for number in load["held"]}
        tokens = {one: executions.GetExecution(execution=one).attempts[-1].token for one in held}
        worker = Worker(api, "another", ["load"])

        def again() -> bool:
            for lease in worker.lease(100, wait=1):
                if lease.execution in held:
                    assert lease.token > tokens[lease.execution], "an older token"
                    before = executions.GetExecution(execution=lease.execution).attempts[0]
                    same((lease.attempt, plain(before)["outcome"]), (2, "LOST"))
                    held.remove(lease.execution)
                worker.complete(lease)
            return not held

        until(again, "leased again")
        worker.close()

    def fired(schedule: str) -> Any:
        """Due times in order, and how many each run stands for."""
        runs = api.pages(executions.ListExecutions, "executions", schedule=schedule)
        return sorted((one.due.due_time.seconds, max(1, one.due.stands_for)) for one in runs)

    def wait_for_two_runs(schedule: str) -> None:
        before = len(fired(schedule))
        until(lambda: len(fired(schedule)) > before + 1, "the schedule fires")

    @check("schedules decided every scheduled time once")
    def _() -> None:
        for schedule in ("ticks", "gathers"):
            wait_for_two_runs(schedule)
            api.ScheduleService.PauseSchedule(schedule=schedule)
            due = fired(schedule)
            same(len({time for time, _ in due}), len(due), "runs of one due time")
            same(sum(many for _, many in due), due[-1][0] - due[0][0] + 1, schedule)
        assert max(many for _, many in due) > 5, "one run stands for what was missed"

else:

    @check("a dedup key of before is held")
    def _() -> None:
        wanted = next(one for one in tables["executions"] if one.get("dedup_key") == "invoice")
        answer = executions.Enqueue(job="no-worker", dedup_key="invoice")
        covers(
            plain(answer), {"execution": wanted["id"], "disposition": "KEPT", "state": "PENDING"}
        )

    @check("what waited is run by a new worker")
    def _() -> None:
        queues = ["nobody", "paused", "work", "billing"]
        waits = {
            one["id"]: one
            for one in tables["executions"]
            if one["state"] == "PENDING" and one["queue"] in queues
        }
        api.QueueService.ResumeQueue(queue="paused")
        api.JobService.EnableJob(job="disabled")
        worker = Worker(api, "newcomer", queues)

        def all_done() -> bool:
            for lease in worker.lease(20, wait=1):
                before = waits.pop(lease.execution, None)
                if before:
                    same(plain(lease).get("payload"), before.get("payload"), before["id"])
                    same(lease.attempt, 1)
                worker.complete(lease, result=b'"done"')
            return not waits

        until(all_done, "all that waited is done")
        worker.close()

    @check("a paused schedule fires once it is resumed")
    def _() -> None:
        before = api.ScheduleService.ResumeSchedule(schedule="fires/paused")
        until(
            lambda: api.ScheduleService.GetSchedule(schedule="fires/paused").runs > before.runs,
            "it fires",
        )
        api.ScheduleService.PauseSchedule(schedule="fires/paused")

    @check("a dead letter is requeued with its payload")
    def _() -> None:
        dead = stored("once-only", "TIMEOUT")
        (item,) = executions.RequeueExecutions(selection={"ids": [dead["id"]]}).items
        again = executions.GetExecution(execution=item.requeued_as)
        same((again.requeued_from, again.job), (dead["id"], "once-only"))
        executions.CancelExecution(execution=again.id)

    @check("an ended execution is deleted")
    def _() -> None:
        gone = stored("everything", "COMPLETED")["id"]
        executions.DeleteExecution(execution=gone)
        try:
            executions.GetExecution(execution=gone)
            raise AssertionError("it is still there")
        except Refused as refusal:
            same(refusal.code, "NOT_FOUND")

    @check("a stored bundle's handlers run, and its listeners")
    def _() -> None:
        run = api.JobService.ExecuteJob(job="sync-inventory", wait=True)
        same(plain(run)["state"], "COMPLETED", run.error)
        same(json.loads(run.result), {"machines": 412, "new": 9})

        def followed() -> bool:
            nodes = api.EventService.TraceEvent(id=run.id, limit=1000).nodes
            return 9 == sum(
                one.execution.job == "on-vm-created" and one.execution.state == "COMPLETED"
                for one in nodes
            )

        until(followed, "nine listeners are done")

    @check("a module is rolled back to its stored version", HAS_OPERATIONS)
    def _() -> None:
        api.ModuleService.RollbackModule(module="datacenter")
        same(api.ModuleService.GetModule(module="datacenter").module_version, "1.0.0")

    @check("events go on behind those of before")
    def _() -> None:
        last = tables["events"][-1]["offset"]
        made = api.EventService.PublishEvents(events=[{"name": "kit.after"}]).items[0]
        assert made.offset > last, made.offset
        first = tables["events"][0]["offset"]
        seen, gap = [], None
        for item in api.EventService.Subscribe(
            offset=first, history_only=True, filter={"include_system": True}
        ):
            if item.HasField("event"):
                seen.append(item.event.offset)
            if item.HasField("gap"):
                gap = item.gap
        holes = [one for one, two in zip(seen, seen[1:]) if two != one + 1]
        same(len(holes), 1 if ARCHIVE == "backup" else 0, "gaps")
        same(gap is not None, ARCHIVE == "backup", "a gap is told")
        assert seen[0] == first and made.offset in seen


@check("every node takes writes and answers reads")
def _() -> None:
    for address in ADDRESSES:
        with Api(address) as node:
            trailers: dict[str, str] = {}
            made = node.ExecutionService.Enqueue(
                job="no-worker", not_before_time={"seconds": 1 << 32}, trailers=trailers
            )
            for other in ADDRESSES:
                with Api(other) as reader:
                    found = reader.ExecutionService.GetExecution(
                        execution=made.execution,
                        metadata={
                            "carillon-read": "at-least",
                            "carillon-min-index": trailers["carillon-index"],
                        },
                    )
                    same(plain(found)["state"], "DELAYED")


@check("all members hold the same")
def _() -> None:
    answer = api.ClusterService.CheckConsistency(full=True, timeout=60)
    assert answer.consistent, plain(answer)
    same(len(answer.digests), len(api.ClusterService.ListMembers().members))


@check("all nodes stop cleanly", ARCHIVE == "stopped")
def _() -> None:
    api.close()
    for node in nodes.copy():
        node.stop(60)
        same(node.popen.returncode, 0, f"the exit status of {node.name}")
        nodes.remove(node)
