"""A command without retries starts once, whatever happens to its worker or to the cluster."""

import signal
from pathlib import Path

from modules import NodeCase
from nodes import eventually


class Once(NodeCase):
    def begin(self, *flags):
        """Starts a command that runs until `finish`, and notes each start outside of Carillon."""
        self.ledger, self.gate = self.folder / "ledger", self.folder / "gate"
        command = f"echo paid >>{self.ledger}; until [ -e {self.gate} ]; do sleep 0.1; done"
        self.ctl("job", "create", "pay", "--command", command, *flags)
        self.run_id = self.execute("pay")
        eventually("the start", self.ledger.exists)

    def finish(self):
        self.gate.touch()
        run = self.ended(self.run_id)
        return run["state"], run.get("endReason", ""), len(self.ledger.read_text().split())

    def test_a_stopping_worker_lets_it_finish(self):
        worker = self.worker("w")
        self.begin()
        worker.send_signal(signal.SIGTERM)
        worker.wait_for("draining")
        self.assertEqual(self.finish(), ("COMPLETED", "", 1))
        self.assertEqual(worker.wait()[0], 0)

    def interrupt(self, *flags):
        worker = self.worker("w")
        self.begin(*flags)
        worker.send_signal(signal.SIGINT)
        worker.wait_for("draining")
        worker.wait_until(
            "the exit", lambda: worker.send_signal(signal.SIGINT) or not worker.is_running()
        )
        self.worker("other")
        return self.finish()

    def test_a_second_interrupt_makes_it_a_dead_letter(self):
        self.assertEqual(self.interrupt(), ("FAILED", "ATTEMPT_LOST", 1))

    def test_a_repeatable_command_moves_to_another_worker(self):
        self.assertEqual(self.interrupt("--on-lost", "repeat"), ("COMPLETED", "", 2))

    def test_a_crashed_worker_makes_it_a_dead_letter_when_it_returns(self):
        worker = self.worker("w")
        self.begin()
        worker.kill()
        worker.start()
        self.ended(self.run_id)
        self.assertEqual(self.finish(), ("FAILED", "ATTEMPT_LOST", 1))

    def test_it_outlasts_a_loss_of_contact(self):
        self.ctl("settings", "set", "session_ttl=1s", "kill_grace=100ms")
        self.worker("w", "--slots", 2)
        self.begin()
        # The worker kills this repeatable command when its session has expired.
        witness = self.folder / "witness"
        command = f"echo $$ >{witness}.new; mv {witness}.new {witness}; exec sleep 600"
        self.ctl("job", "create", "sync", "--command", command, "--on-lost", "repeat")
        self.execute("sync")
        eventually("the witness", witness.exists)
        process = Path("/proc", witness.read_text().strip())
        self.node.kill()
        eventually("the end of the session", lambda: not process.exists())
        self.cluster.start()
        self.assertEqual(self.finish(), ("COMPLETED", "", 1))
