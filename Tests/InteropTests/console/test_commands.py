"""The clusterctl commands that do the same as the pages about events."""

import json
import shlex
import signal
import subprocess
import unittest

from datacenter import Datacenter
from nodes import BIN, eventually


class Commands(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.site = cls.enterClassContext(Datacenter())

    def start(self, line, out=subprocess.PIPE):
        command = [BIN / "clusterctl", *shlex.split(line)]
        environment = self.site.client_environment()
        process = self.enterContext(
            subprocess.Popen(
                command, stdout=out, stderr=subprocess.PIPE, text=True, env=environment
            )
        )
        self.addCleanup(process.kill)
        return process

    def ctl(self, line, says="", status=0, out=subprocess.PIPE):
        process = self.start(line, out)
        output, errors = process.communicate(timeout=60)
        self.assertEqual(process.returncode, status, errors)
        self.assertIn(says, (output or "") + errors)
        return output

    def lag(self, consumer):
        return int(self.site.get(f"/consumers/{consumer}").get("lag", 0))

    def test_event_types_hooks_and_delays(self):
        self.ctl("""event type create 'fan.*' --schema '{"required":["rpm"]}' --keep 2d""")
        self.ctl("event publish fan.failed --payload {}", "rpm", status=65)
        self.ctl("event type update 'fan.*' --no-schema --keep-count 9", "version 2")
        shown = self.ctl("event type get 'fan.*'")
        self.assertRegex(shown, r"retention age +2d\n")
        self.assertRegex(shown, r"retention count +9\n")
        event = self.ctl("event publish fan.failed --payload {} --delay 1h -o name")
        self.assertEqual(self.ctl("event list --delayed -o name"), event)
        self.ctl(f"event cancel {event}")
        self.ctl("event type delete 'fan.*'", "--yes", status=64)
        self.ctl("event type delete 'fan.*' --yes")
        self.ctl("event type get 'fan.*'", status=66)
        hook = """module hook datacenter alerts --payload '{"z":1}' --idempotency-key k -o name"""
        self.assertEqual(self.ctl(hook), self.ctl(hook))
        self.assertEqual(self.ctl(hook), self.ctl("event list --filter 'payload.z = 1' -o name"))

    def test_deliveries_dead_letters_and_replay(self):
        offsets = self.site.publish("rack.moved", 3)
        self.ctl("consumer create report --events 'rack.*' --from-start")
        first, *others = self.ctl("consumer fetch report --wait 5s -o name").split()
        self.ctl(f"consumer ack report {first}", "1 event acknowledged")
        self.ctl(f"consumer ack report {first}", f"warning: ignored {first}")
        self.ctl(f"consumer reject report {' '.join(others)} --final --reason 'no room'")
        self.ctl("consumer dead-letters list report", "no room")
        self.ctl(f"consumer dead-letters discard report {offsets[1]}", "1 dead letter discarded")
        self.ctl("consumer dead-letters requeue report --all --yes", "1 dead letter requeued")
        self.ctl("consumer follow report -n 1 -o name", f"{offsets[2]}:")
        self.ctl("event replay --since 1h --to report", "both a consumer and a job", status=64)
        self.ctl("event replay --since 1h --to consumer:report --yes", "3 of 3 events replayed")
        self.ctl("consumer fetch report -n 1 --ack", "(replayed)")
        self.assertEqual(self.lag("report"), 2)
        self.ctl("consumer seek report --to-end --yes")
        self.assertEqual(self.lag("report"), 0)

    def test_follow_acknowledges_nothing_that_it_could_not_write(self):
        self.site.consumer("tapes", "tape.*")
        self.site.publish("tape.full", 2)
        with open("/dev/full", "w") as full:
            self.ctl(
                "consumer follow tapes", "cannot write to standard output", status=74, out=full
            )
        self.assertEqual(self.lag("tapes"), 2)

    def test_follow_outlives_the_leader(self):
        leader, follower, _ = self.site.roles()
        self.site.visit(follower)
        self.site.consumer("doors", "door.*", mode="STRICT", acknowledgeTimeout="1s")
        offsets = self.site.publish("door.opened", 40)
        process = self.start("consumer follow doors -o json")
        lines = [process.stdout.readline()]
        self.addCleanup(self.site.start)
        self.site.nodes[leader].kill()
        offsets.append(
            json.loads(self.ctl("event publish door.shut -o json"))["items"][0]["offset"]
        )
        eventually("all are acknowledged", lambda: self.lag("doors") == 0, 60)
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(30), 0)
        printed = [json.loads(line)["event"]["offset"] for line in lines + list(process.stdout)]
        self.assertEqual(list(dict.fromkeys(printed)), offsets)
