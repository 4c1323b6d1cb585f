"""Real handlers while their worker has no contact with the cluster."""

import json
import os
import signal
import time

from modules import NodeCase, write
from nodes import eventually

# It writes more than a pipe holds during the outage, and ends when the test allows it.
HANDLER = """
#!/bin/sh
echo start $$ >>"$(dirname "$(tr -d '"' <"$CARILLON_CONFIG")")/$CARILLON_JOB"
until [ -e "$(dirname "$(tr -d '"' <"$CARILLON_CONFIG")")/outage" ]; do sleep 0.1; done
head -c 300000 /dev/zero | tr '\\0' x | fold -w 99
echo written >>"$(dirname "$(tr -d '"' <"$CARILLON_CONFIG")")/$CARILLON_JOB"
until [ -e "$(tr -d '"' <"$CARILLON_CONFIG")" ]; do sleep 0.1; done
"""


class OutageTests(NodeCase):
    def test_each_job_gets_through_an_outage_as_it_has_asked(self):
        self.api.ok("PUT", "/settings?updateMask=sessionTtl", {"sessionTtl": "2s"})
        self.worker("w", "--slots", "3")
        release = self.folder / "release"
        rules = {
            "plain": {},
            "backup": {"withoutContact": "1m"},
            "pay": {"retry": {"onLost": "fail"}},
        }
        common = {"handler": "h.sh", "retries": 0, "config": str(release)}
        handlers = [common | {"name": name} | more for name, more in rules.items()]
        manifest = json.dumps({"capabilities": {"jobs": {"handlers": handlers}}})
        files = {"h.sh": HANDLER, "module.json": manifest}
        self.ctl("module", "apply", write(self.folder / "m", files))
        executions = {name: self.execute(name) for name in rules}
        eventually("all have started", lambda: all((self.folder / name).exists() for name in rules))

        def is_running(name):
            return os.path.exists(f"/proc/{(self.folder / name).read_text().split()[1]}")

        self.node.send_signal(signal.SIGSTOP)
        try:
            (self.folder / "outage").touch()
            time.sleep(3)  # The outage must last longer than a session.
            eventually("the others are killed", lambda: not any(map(is_running, ["plain", "pay"])))
            eventually("it writes on", lambda: "written" in (self.folder / "backup").read_text())
        finally:
            self.node.send_signal(signal.SIGCONT)
        release.touch()

        ended = {name: self.ended(one) for name, one in executions.items()}
        outcomes = {
            name: [one["outcome"] for one in end["attempts"]] for name, end in ended.items()
        }
        starts = {name: (self.folder / name).read_text().count("start") for name in rules}
        self.assertEqual(starts, {"plain": 2, "backup": 1, "pay": 1}, ended)
        self.assertEqual(outcomes["backup"], ["COMPLETED"])
        self.assertEqual(outcomes["plain"][-1], "COMPLETED")
        self.assertEqual(
            (ended["pay"]["status"], ended["pay"]["endReason"]), ("FAILED", "ATTEMPT_LOST")
        )
