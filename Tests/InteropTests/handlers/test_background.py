"""Commands that leave daemons, exit with other codes than 0, or print more than their log holds."""

import json
import os
import signal
from contextlib import suppress
from pathlib import Path

from modules import NodeCase
from nodes import eventually


def is_alive(pid):
    with suppress(FileNotFoundError, ProcessLookupError):
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    return False


def kill_group(leader):
    with suppress(ProcessLookupError):
        os.killpg(leader, signal.SIGKILL)


class Commands(NodeCase):
    def submit(self, name, command, *flags):
        self.ctl("job", "create", name, "--command", command, "--directory", "/", *flags)
        return self.execute(name)

    def lines(self, execution):
        lines = self.ctl("execution", "logs", execution, "-o", "json").stdout.splitlines()
        return [json.loads(line).get("text", "") for line in lines]

    def first_pid(self, execution):
        return int(eventually("the command prints a pid", lambda: self.lines(execution))[0])

    def test_a_daemon_holds_no_slot_and_outlives_the_worker(self):
        worker = self.worker("w", "--slots", 1)
        beat = self.folder / "beat"
        # The loop ends when a write fails, so its heartbeat shows that its streams still work.
        loop = f"while echo more && echo more >&2 && echo >>{beat}; do sleep 0.05; done"
        start = f"setsid sh -c '{loop}' & echo $! >{self.folder}/pid"
        execution = self.submit("daemon", start, "--keep-background")
        self.assertEqual(self.ended(execution)["state"], "COMPLETED")
        daemon = int((self.folder / "pid").read_text())
        self.addCleanup(kill_group, daemon)
        self.assertRegex(self.lines(execution)[-1], rf"keep running.*sh \(pid {daemon}\)")

        descriptors = self.submit("descriptors", "ls /proc/$$/fd; true", "--keep-background")
        self.ended(descriptors)
        self.assertEqual(self.lines(descriptors), ["0", "1", "2"])

        waits = self.submit("waits", "setsid sleep 600 & echo $!", "--wait-for-background")
        helper = self.first_pid(waits)
        note = f"waiting for its background processes: sleep (pid {helper})"
        eventually("the log names the process", lambda: note in self.lines(waits)[-1])
        os.kill(helper, signal.SIGKILL)
        self.assertEqual(self.ended(waits)["state"], "COMPLETED")

        flags = "--keep-background", "--on-lost", "fail"
        running = self.submit("running", "setsid sleep 600 & echo $!; wait", *flags)
        helper = self.first_pid(running)
        worker.kill()
        eventually("the running attempt is killed", lambda: not is_alive(helper))
        worker.start().wait_for("slots=")
        self.assertEqual(self.ended(self.submit("next", "true"))["state"], "COMPLETED")
        size = beat.stat().st_size
        eventually("the daemon still writes", lambda: beat.stat().st_size > size + 1)

    def test_exit_codes_and_long_logs(self):
        self.worker("w")
        codes = "--success-exit-code", "1,24"
        vanished, failed = self.submit("a", "exit 24", *codes), self.submit("b", "exit 2", *codes)
        self.assertEqual(self.ended(vanished)["state"], "COMPLETED")
        self.assertIn("exit code 24", self.ctl("execution", "get", vanished).stdout)
        self.assertEqual(self.ended(failed)["error"], "exit code 2")

        hidden = self.ended(self.submit("hidden", f"cat {self.folder}/w/file"))["error"]
        isolation = str(self.api.ok("GET", "/workers/w")["isolation"])
        self.assertEqual("isolation hides" in hidden, "files hidden" in isolation, hidden)

        command = "seq 200000; echo 'tar: No space left' >&2; seq 200000; exit 2"
        execution = self.submit("long", command, "--log-size", "4KiB")
        end, lines = self.ended(execution), self.lines(execution)
        self.assertEqual((end["error"], lines[0], lines[-1]), ("tar: No space left", "1", "200000"))
        self.assertLessEqual(int(end["logBytes"]), 4096)
        dropped = int(end["logDroppedBytes"])
        (gap,) = [line for line in lines if "were omitted" in line]
        self.assertTrue(gap.startswith(f"{dropped} bytes"), gap)
        kept = sum(len(line) + 1 for line in lines if line.isdigit() or line.startswith("tar"))
        self.assertEqual(kept + dropped, 2 * 1_288_895 + len("tar: No space left\n"))

        hangs = f"seq 200000; echo waiting for a lock; touch {self.folder}/printed; sleep 600"
        execution = self.submit("hangs", hangs, "--log-size", "4KiB")
        eventually("it has printed", (self.folder / "printed").exists)
        eventually("followers are told", lambda: "close to its limit" in str(self.lines(execution)))
        self.ctl("execution", "cancel", execution)
        self.assertEqual(self.ended(execution)["state"], "CANCELLED")
        self.assertEqual(self.lines(execution)[-1], "waiting for a lock")
