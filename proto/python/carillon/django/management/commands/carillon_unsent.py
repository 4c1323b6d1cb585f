from argparse import ArgumentParser
from typing import Any

from django.utils import timezone

from ...backend import CarillonBackend
from .._base import BackendCommand


class Command(BackendCommand):
    help = "Lists the tasks that the cluster has not accepted yet, with the reasons."

    def add_arguments(self, parser: ArgumentParser) -> None:
        super().add_arguments(parser)
        parser.add_argument(
            "--retry", action="store_true", help="Let the workers send the rejected tasks again."
        )
        parser.add_argument("--discard", nargs="+", metavar="ID", help="Delete these tasks.")

    def run(self, backend: CarillonBackend, options: dict[str, Any]) -> None:
        rows = backend.outbox.rows
        if options["discard"]:
            count, _ = rows.filter(id__in=options["discard"]).delete()
            self.stdout.write(f"{count} discarded")
        if options["retry"]:
            rows.filter(next_try=None).update(next_try=timezone.now())
        for row in rows.defer("request").order_by("id").iterator():
            state = "waiting" if row.next_try else "rejected"
            self.stdout.write(f"{row.id}  {row.job}  {state}  {row.error}".rstrip())
