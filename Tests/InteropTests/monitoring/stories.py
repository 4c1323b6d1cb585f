"""One healthy cluster, and eight with real faults. They run at the same time."""

from clusters import MIB, Story
from flood import SLOW_SYNC, Flood
from nodes import BIN


class Healthy(Story):
    """Normal work and deliberate actions by operators and clients. No alarm may fire."""

    def prepare(self):
        self.use_certificates(days=365)
        self.nodes[0].node.arguments += ["--workers", "2"]

    def furnish(self):
        self.apply_module(report="true", disabled="true")
        self.ctl("schedule", "create", "often", "--job", "report", "--every", "2s")
        self.ctl("queue", "update", "paused", "--concurrency", "1")
        self.ctl("queue", "pause", "paused")
        self.enqueue("report", queue="paused")
        self.enqueue("report", delay="3600s")
        self.ctl("queue", "update", "later", "--concurrency", "1")
        self.enqueue("disabled", queue="later", delay="10s")
        self.ctl("job", "disable", "disabled")
        self.ctl("consumer", "create", "idle", "--events", "host.*")
        self.ctl("consumer", "create", "paused", "--events", "vm.*")
        self.ctl("consumer", "pause", "paused")
        self.ctl("event", "publish", "vm.created")

    def story(self):
        for node in self.nodes:
            self.lead(node)
        self.nodes[1].kill()
        self.nodes[1].start()
        # Wait long enough for any rule to fire on work that has been waiting since the start.
        expression = f'count_over_time(up{{job="{self.job}"}}[1h]) > 45'
        self.wait("45 scrapes", lambda: self.prometheus.query(expression))

    def meanwhile(self):
        assert self.nodes[0].api.ask("GET", "/jobs/misspelt").status in (404, 503)


class Quorum(Story):
    """The leader changes too often, then one node is lost, and then another."""

    alarms = (
        "CarillonFrequentElections",
        "CarillonNodeDown",
        "CarillonNoVoterToSpare",
        "CarillonNoLeader",
        "CarillonCallsFail",
    )
    is_called = False

    def story(self):
        n1, n2, n3 = self.nodes
        for node in [n2, n1] * 4:
            self.lead(node)
        n3.kill()

        # An alarm on a metric that only the leader reports must survive a leader change.
        pending = self.wait("no voter to spare", lambda: self.alert("CarillonNoVoterToSpare", {}))
        self.lead(n2)
        self.fires("CarillonFrequentElections")
        self.fires("CarillonNodeDown", instance=n3.instance)
        self.fires("CarillonNoVoterToSpare")
        assert self.alert("CarillonNoVoterToSpare", {})["activeAt"] == pending["activeAt"]

        n2.kill()
        self.is_called = True
        self.fires("CarillonNoLeader")
        self.fires("CarillonNodeDown", instance=n2.instance)
        self.fires("CarillonCallsFail")

        n2.start()
        n3.start()
        self.ends(*self.alarms)

    def meanwhile(self):
        if self.is_called:
            self.nodes[0].api.ask("GET", "/jobs", headers={"Carillon-Timeout": "1s"})


class Members(Story):
    """n2 has a wrong clock and another release, and n3 a disk that hangs for a while."""

    alarms = (
        "CarillonClockSkew",
        "CarillonClockJumped",
        "CarillonMemberLags",
        "CarillonNodeImpaired",
        "CarillonSlowSyncs",
        "CarillonMixedVersions",
    )

    def prepare(self):
        self.nodes[1].use_other_release()
        self.clock = self.nodes[1].use_fake_clock()
        self.disk = self.nodes[2].use_slow_disk()

    def story(self):
        n1, n2, n3 = self.nodes
        self.lead(n1)
        self.clock.write_text("-5")
        self.disk.write_text("delay 40000000")
        self.fires("CarillonClockSkew", member="n2")
        self.clock.write_text("+3600")
        self.fires("CarillonMemberLags", member="n3")
        self.fires("CarillonSlowSyncs", instance=n3.instance)
        self.fires("CarillonClockJumped", instance=n2.instance)
        self.fires("CarillonNodeImpaired", member="n3", cause="log_sync")
        self.fires("CarillonNoVoterToSpare")
        self.clock.write_text("+0")
        self.disk.write_text("")
        self.ends("CarillonClockSkew", "CarillonMemberLags")

        self.fires("CarillonMixedVersions")
        n2.kill()
        n2.node.prefix, n2.node.program = [], BIN / "clusterd"
        n2.start()
        self.ends(*self.alarms)

    def meanwhile(self):
        event = {"name": "test.written", "source": "test"}
        self.nodes[0].api.ask("POST", "/events", event, {"Carillon-Timeout": "2s"})


class Stall(Story):
    """The disk of the only node hangs, so no other node can take over."""

    size = 1
    alarms = ("CarillonNoProgress",)

    def prepare(self):
        self.disk = self.nodes[0].use_slow_disk()

    def story(self):
        (n1,) = self.nodes
        self.disk.write_text("delay 40000000")
        n1.api.ask("POST", "/events", {"name": "test.written"}, {"Carillon-Timeout": "1s"})
        self.fires("CarillonNoProgress", instance=n1.instance)
        self.fires("CarillonNodeImpaired", member="n1", cause="log_sync")
        self.fires("CarillonSlowSyncs", instance=n1.instance)
        self.disk.write_text("")
        self.ends(*self.alarms)


class Disk(Story):
    """Another program fills the disk, and scheduled runs are delayed."""

    size = 1
    alarms = ("CarillonDiskFillsUp", "CarillonDiskFull", "CarillonSchedulesLate")

    def prepare(self):
        if not self.nodes[0].use_small_disk(256 * MIB):
            self.obstacle = "this user may not mount a tmpfs"

    def furnish(self):
        self.ctl("job", "create", "report", "--handler", "test/none")
        self.ctl("queue", "pause", "default")
        self.ctl("schedule", "create", "often", "--job", "report", "--every", "1s")

    def story(self):
        (n1,) = self.nodes
        n1.leave_free(110 * MIB)
        self.fires("CarillonDiskFillsUp", instance=n1.instance)
        assert not self.alert("CarillonDiskFull", {})
        n1.leave_free(40 * MIB)
        self.fires("CarillonDiskFull", instance=n1.instance)
        self.fires("CarillonSchedulesLate")
        n1.leave_free(256 * MIB)
        self.ends(*self.alarms)


class Work(Story):
    """A job fails, another occupies the only slot, a queue has no worker, the certificate is about to
    expire, and the idempotency key table is full."""

    size = 1
    alarms = (
        "CarillonCertificateEnds",
        "CarillonExecutionsFail",
        "CarillonDeadLetters",
        "CarillonIdempotencyKeysFill",
        "CarillonJobUnhealthy",
        "CarillonNoWorker",
        "CarillonWorkWaits",
    )

    def prepare(self):
        self.use_certificates(days=13)
        self.nodes[0].node.arguments += ["--workers", "1", "--worker-queues", "default"]

    def furnish(self):
        self.apply_module(report="exit 1", long="sleep 200", short="true")
        self.ctl("queue", "update", "nightly", "--concurrency", "4")

    def story(self):
        (n1,) = self.nodes
        self.enqueue("short", queue="nightly")
        for _ in range(3):
            n1.api.ok("POST", "/jobs/report/execute", {"wait": True})
        self.enqueue("long", priority=1)
        self.enqueue("short")
        n1.api.ok("PUT", "/settings?updateMask=idempotencyKeys", {"idempotencyKeys": 1})

        self.fires("CarillonExecutionsFail", job_name="report")
        self.fires("CarillonCertificateEnds", instance=n1.instance, certificate="node")
        self.fix_by_page("CarillonCertificateEnds")
        self.fires("CarillonNoWorker", queue="nightly")
        self.fires("CarillonWorkWaits", queue="default")
        self.fires("CarillonJobUnhealthy", job_name="report", state="failing")
        self.fires("CarillonJobUnhealthy", job_name="short", state="stuck")
        self.fires("CarillonDeadLetters")
        self.fires("CarillonIdempotencyKeysFill")
        n1.api.ok("PUT", "/settings?updateMask=idempotencyKeys", {"idempotencyKeys": 1000})

        self.apply_module(report="true", long="sleep 200", short="true")
        self.spawn("worker", ["clusterd", "worker", "--data", "worker", "--name", "w1"])
        self.fix_by_page("CarillonDeadLetters")
        self.ends(*self.alarms)


class Consumers(Story):
    """One consumer's program rejects an event and dies. Another is paused beyond its retention.

    A notification cannot be sent, because there is no mail server."""

    size = 1
    alarms = (
        "CarillonConsumerNearsCut",
        "CarillonConsumerLosesEvents",
        "CarillonConsumerLags",
        "CarillonConsumerDeadLetters",
        "CarillonNoticesUndelivered",
    )

    def furnish(self):
        self.ctl("consumer", "create", "cmdb", "--events", "vm.*", "--lagging-after", "20s")
        for _ in range(2):
            self.ctl("event", "publish", "vm.created")
        reject = "clusterctl consumer reject cmdb --final"
        self.run(["sh", "-c", f"{reject} $(clusterctl consumer fetch cmdb -n 1 -o name)"])
        self.ctl("event", "type", "create", "cpu.measured", "--keep", "12s")
        self.ctl("consumer", "create", "graphs", "--events", "cpu.*")
        self.ctl("consumer", "pause", "graphs")
        notify = ["--notify", "opps@example.org", "--notify-success-within", "1s"]
        with self.cluster.accepting_recipients():
            self.ctl("job", "create", "unheard", "--command", "true", *notify)

    def story(self):
        self.fires("CarillonConsumerNearsCut", consumer="graphs")
        self.fires("CarillonConsumerLosesEvents", consumer="graphs")
        self.ctl("consumer", "resume", "graphs")
        self.spawn("graphs", ["clusterctl", "consumer", "follow", "graphs"])
        self.fires("CarillonConsumerLags", consumer="cmdb")
        self.fires("CarillonConsumerDeadLetters", consumer="cmdb")
        self.fires("CarillonNoticesUndelivered")
        self.fires("CarillonJobUnhealthy", job_name="unheard", state="stale")
        self.fix_by_page("CarillonNoticesUndelivered")
        self.fix_by_page("CarillonConsumerDeadLetters")
        self.ctl("consumer", "follow", "cmdb", "-n", "2")
        self.ends(*self.alarms)

    def meanwhile(self):
        self.nodes[0].api.ok("POST", "/events", {"name": "cpu.measured"})


class Fleet(Story):
    """A host's worker is killed, a token has two days left, and a log bucket's secret is invalid."""

    size = 1
    has_secrets = True
    alarms = ("CarillonHostAway", "CarillonTokenExpires", "CarillonLogBucketFails")

    def furnish(self):
        self.cluster.add_worker("w1", "--label", "host=db1").kill()
        self.ctl("access", "enable")
        self.ctl("access", "grant", "ci", "publisher", "--days", "2")
        self.cluster.ctl("secret", "set", "s3", stdin="not-a-pair-of-keys")
        url = f"http://{self.nodes[0].instance}/logs"
        self.ctl("settings", "set", f"log_bucket.url={url}", "log_bucket.secret=s3")

    def story(self):
        self.fires("CarillonTokenExpires")
        self.ctl("access", "rotate", "ci", "--days", "90")
        self.fires("CarillonLogBucketFails")
        self.ctl("settings", "reset", "log_bucket")
        self.fires("CarillonHostAway", host="db1")
        self.fix_by_page("CarillonHostAway")
        self.ends(*self.alarms)


class Overload(Story):
    """A client publishes events faster than the node's disk can store them."""

    size = 1
    alarms = ("CarillonOverloaded",)

    def prepare(self):
        self.disk = self.nodes[0].use_slow_disk()

    def story(self):
        self.disk.write_text(SLOW_SYNC)
        with Flood(self.nodes[0].node.address):
            self.fires("CarillonOverloaded")
        self.disk.write_text("")
        self.ends(*self.alarms)


FAULTY = [Quorum, Members, Stall, Disk, Work, Consumers, Fleet, Overload]
