from __future__ import annotations

import abc
from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.tasks import DEFAULT_TASK_BACKEND_ALIAS, task_backends

from ..._errors import Error
from .._tasks import importing
from ..backend import CarillonBackend


class BackendCommand(BaseCommand, abc.ABC):
    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument(
            "--backend", default=DEFAULT_TASK_BACKEND_ALIAS, help="The backend's key in TASKS."
        )

    def check(self, *args: Any, **options: Any) -> None:
        with importing():  # The check of the URLs may be the first to import a module with tasks.
            super().check(*args, **options)

    def handle(self, *args: Any, **options: Any) -> None:
        alias = options["backend"]
        backend = task_backends[alias] if alias in task_backends.settings else None
        if not isinstance(backend, CarillonBackend):
            raise CommandError(
                f"TASKS[{alias!r}] is not a CarillonBackend: change the setting, or pass --backend"
            )
        try:
            self.run(backend, options)
        except (Error, ValueError) as error:
            raise CommandError(str(error)) from error

    @abc.abstractmethod
    def run(self, backend: CarillonBackend, options: dict[str, Any]) -> None:
        """Does the command's work. An `Error` or a `ValueError` is printed without a traceback."""
