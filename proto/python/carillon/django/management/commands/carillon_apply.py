from argparse import ArgumentParser
from typing import Any

from django.conf import settings

from .... import api
from ...backend import CarillonBackend
from .._base import BackendCommand


class Command(BackendCommand):
    help = "Creates, updates and deletes the cluster's jobs and schedules to match the tasks."

    def add_arguments(self, parser: ArgumentParser) -> None:
        super().add_arguments(parser)
        parser.add_argument("--dry-run", action="store_true", help="Only print the changes.")
        parser.add_argument(
            "--no-prune", action="store_true", help="Keep the jobs of tasks that no longer exist."
        )

    def run(self, backend: CarillonBackend, options: dict[str, Any]) -> None:
        jobs = backend.jobs()
        items = backend.outbox.client.apply_jobs(
            jobs, prune=not options["no_prune"], dry_run=options["dry_run"]
        )
        unzoned = [one.job.name for one in jobs if any(map(_lacks_zone, one.schedules))]
        if unzoned and settings.TIME_ZONE not in ("UTC", "Etc/UTC"):
            self.stderr.write(
                f"warning: the schedules of {', '.join(unzoned)} default to UTC, not to TIME_ZONE "
                f'({settings.TIME_ZONE}): add "timezone": TIME_ZONE or "timezone": "UTC" to JOBS'
            )
        changed = [one for one in items if one.change != api.ApplyJobsResponse.Item.UNCHANGED]
        for item in changed:
            change = api.ApplyJobsResponse.Item.Change.Name(item.change).lower()
            fields = f" ({', '.join(item.changed_fields)})" if item.changed_fields else ""
            self.stdout.write(f"{item.job}: {change}{fields}")
        note = " (dry run)" if options["dry_run"] else ""
        self.stdout.write(f"{len(changed)} changed, {len(items) - len(changed)} unchanged{note}")


def _lacks_zone(schedule: api.Schedule) -> bool:
    return bool(schedule.cron) and not schedule.zone
