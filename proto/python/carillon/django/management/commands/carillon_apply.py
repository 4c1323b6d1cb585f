import contextlib
from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError
from django.db import DatabaseError

from .... import api
from ...._errors import Error, FailedPrecondition
from ...._jobs import Jobs
from ... import _zones
from ...backend import CarillonBackend
from .._base import BackendCommand

_Item = api.ApplyJobsResponse.Item


class Command(BackendCommand):
    help = "Creates, updates and deletes the cluster's jobs and schedules to match the tasks."

    def add_arguments(self, parser: ArgumentParser) -> None:
        super().add_arguments(parser)
        parser.add_argument("--dry-run", action="store_true", help="Only print the changes.")
        parser.add_argument(
            "--no-prune", action="store_true", help="Keep the jobs of tasks that no longer exist."
        )
        parser.add_argument(
            "--orphan", action="store_true", help="Delete such jobs even if tasks wait for them."
        )

    def run(self, backend: CarillonBackend, options: dict[str, Any]) -> None:
        jobs = backend.declared_jobs()
        if texts := list(_zones.moves(backend.outbox.client, jobs)):
            advice = 'Nothing was changed. To choose for all tasks, add "timezone" to JOBS.'
            raise CommandError("\n".join([*texts, advice]))
        _zones.add_default(jobs)
        prune, orphan = not options["no_prune"], options["orphan"]
        if prune and not orphan:
            # The cluster does not know the tasks that wait in the database.
            _refuse_orphans(backend, jobs)
        try:
            items = backend.outbox.client.apply_jobs(
                jobs, prune=prune, dry_run=options["dry_run"], orphan=orphan
            )
        except FailedPrecondition as error:
            if error.reason == "JOB_HAS_LIVE_EXECUTIONS":
                _refuse_orphans(backend, jobs)
            raise
        for text in _orphans(backend, items):
            self.stderr.write(f"warning: {text}")
        changed = [one for one in items if one.change != _Item.UNCHANGED]
        for item in changed:
            change = _Item.Change.Name(item.change).lower()
            fields = f" ({', '.join(item.changed_fields)})" if item.changed_fields else ""
            self.stdout.write(f"{item.job}: {change}{fields}")
        note = " (dry run)" if options["dry_run"] else ""
        self.stdout.write(f"{len(changed)} changed, {len(items) - len(changed)} unchanged{note}")


def _refuse_orphans(backend: CarillonBackend, jobs: Jobs) -> None:
    plan = backend.outbox.client.apply_jobs(jobs, dry_run=True, orphan=True)
    if texts := _orphans(backend, plan):
        advice = "Nothing was changed. To delete the jobs anyway, pass --orphan."
        raise CommandError("\n".join([*texts, advice]))


def _orphans(backend: CarillonBackend, items: list[_Item]) -> list[str]:
    """Describes each deleted job for which tasks wait, in the cluster or in the database."""
    texts = []
    for item in items:
        if item.change != _Item.DELETED:
            continue
        request = api.ListExecutionsRequest(job=item.before.id, page_size=1)
        count = 0
        # The job may be gone, or hidden from this role. The cluster's own warning is logged anyway.
        with contextlib.suppress(Error):
            page = backend.outbox.client.call(api.ExecutionService.ListExecutions, request)
            count += sum(one.count for one in page.counts if one.name == "WAITING")
        with contextlib.suppress(DatabaseError):  # An apply does not need the database.
            count += backend.outbox.rows.filter(job=item.job).exclude(next_try=None).count()
        if count:
            name = item.job.removeprefix(f"{backend.options['NAME']}.")
            texts.append(
                f"{count} {'task waits' if count == 1 else 'tasks wait'} for job {item.job}, whose "
                f'function has left the code. If you have renamed or moved it, add @job(name="{name}") '
                f"and apply again, or run 'clusterctl job rename {item.job} NEW_NAME' before the job "
                "is deleted."
            )
    return texts
