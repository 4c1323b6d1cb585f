"""A cluster that begins with the previous release."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from nodes import BIN, MACHINE_VERSION, Argument, Cluster, Node, eventually
from previous import previous_release


class OldCluster(Cluster):
    """Its `ctl` is the previous release's clusterctl until `finish_upgrade`."""

    def __init__(
        self, *flags: Argument, size: int = 3, programs: Path | None = None, **options: Any
    ) -> None:
        super().__init__(size, *flags, programs=programs or previous_release(), **options)
        self.machine_version = MACHINE_VERSION - 1

    def objects(self, *arguments: Argument) -> list[Any]:
        return [json.loads(line) for line in self.ctl(*arguments, "-o", "json").splitlines()]

    def ended(self, run: str) -> Any:
        def find() -> Any:
            [execution] = self.objects("execution", "get", run)
            return execution if "endTime" in execution else None

        return eventually(f"the end of {run}", find, 120)

    def upgrade_node(self, node: Node) -> None:
        node.stop(60)
        assert node.popen.returncode == 0, f"{node.name} has not stopped cleanly\n{node.report()}"
        node.program = BIN / "clusterd"
        self.start()

    def finish_upgrade(self) -> None:
        self.programs = BIN

        def has_risen() -> bool:
            return int(self.objects("status")[0]["machineVersion"]) == MACHINE_VERSION

        eventually(f"machine version {MACHINE_VERSION}", has_risen, 60)

    def upgrade(self) -> None:
        for node in self.nodes.values():
            self.upgrade_node(node)
        self.finish_upgrade()

    def check_agreement(self) -> None:
        """A node whose state differs exits when the states are compared."""
        self.ctl("cluster", "check", "--full", "--timeout", "90s")
        assert all(node.is_running() for node in self.nodes.values()), "a node has exited"

    @contextmanager
    def step(self, when: str) -> Iterator[None]:
        """Adds the step's name and the ends of the logs to a failure."""
        try:
            yield
        except Exception as error:
            error.add_note(f"This happened {when}.\n{self.report()}")
            raise
