"""The pods of cluster/kubernetes, started and stopped as a kubelet would."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor

import deployments
from engine import needs_image, slow, until

FIRST, SECOND, THIRD = "carillon-0", "carillon-1", "carillon-2"


@needs_image
class KubernetesTests(deployments.Kubernetes):
    def start_cluster(self):
        self.start(*self.names)
        self.wait_ready(*self.names)
        self.wait_voters()

    def create_job(self, name, at=None):
        self.control("job", "create", name, "--handler", "test/none", at=at)

    def test_a_cluster_with_a_worker_outlives_the_founders_volume(self):
        self.start("worker")
        self.start_cluster()
        self.run_example()
        printed = self.run_handler("echo sees $(ls /etc/carillon/tls) and $(ls /var/lib/carillon).")
        self.assertIn("sees authority.pem and worker.", printed)

        # The worst moment: nobody is there to say that a cluster exists.
        self.delete(THIRD)
        self.containers[SECOND].kill()
        self.lose_volume(FIRST)
        self.start(FIRST)
        self.wait_log(FIRST, "before founding a cluster")
        until("the founder lives", lambda: self.probe(FIRST, "livenessProbe"))
        self.assertFalse(self.probe(FIRST, "readinessProbe"))

        self.start(SECOND, THIRD)
        self.wait_ready(*self.names)
        self.wait_voters()
        self.assertEqual(self.foundings(), 1)
        self.control("execution", "run", "sync-inventory", "--wait", "--timeout", "60s", at=FIRST)
        grace = self.workers["spec"]["template"]["spec"]["terminationGracePeriodSeconds"]
        self.assertEqual(self.containers["worker"].stop(grace), 0)

    @slow
    def test_a_rolling_update_refuses_no_write(self):
        self.start_cluster()
        self.start("worker")
        self.create_job("load")
        is_over = threading.Event()

        def write():
            times = []
            while not is_over.wait(0.1):
                began = time.monotonic()
                self.containers["worker"].exec("clusterctl", "execution", "run", "load")
                times.append(time.monotonic() - began)
            return times

        with ThreadPoolExecutor() as pool:
            writer = pool.submit(write)
            try:
                for name in reversed(self.names):
                    self.delete(name)
                    self.start(name)
                    self.wait_ready(name)
            finally:
                is_over.set()
        times = writer.result()
        print(f"{len(times)} writes, the slowest {max(times):.1f} s ", end="", flush=True)
        listed = self.control("execution", "list", "-n", "10000", "-o", "name").stdout.split()
        self.assertEqual(len(listed), len(times))
        self.run_example()

    @slow
    def test_a_pod_stays_while_another_is_down(self):
        self.start_cluster()
        self.containers[FIRST].kill()
        self.create_job("before")
        time.sleep(2)
        with ThreadPoolExecutor() as pool:
            deletion = pool.submit(self.delete, THIRD)
            try:
                self.wait_log(THIRD, "only 2 of 3 voters are up")
                time.sleep(7)
                self.create_job("meanwhile")
                self.assertFalse(deletion.done())
            finally:
                self.start(FIRST)
        deletion.result()
        self.create_job("after")

    @slow
    def test_under_access_control(self):
        self.start_cluster()
        token = self.control("access", "grant", "workers", "worker", "-o", "name").stdout.strip()
        (worker,) = self.workers["spec"]["template"]["spec"]["containers"]
        worker["env"].append({"name": "CARILLON_TOKEN", "value": token})
        self.start("worker")
        admin = self.control("access", "enable", "--no-login", "-o", "name").stdout.strip()
        self.assertEqual(self.control("job", "list", check=False).returncode, 77)
        for name in self.names:
            self.containers[name].definition.environment["CARILLON_TOKEN"] = admin
        self.run_example()
        del self.containers[THIRD].definition.environment["CARILLON_TOKEN"]
        self.delete(THIRD)
        self.assertNotIn("no leader is reachable", self.containers[THIRD].log)

    @slow
    def test_all_pods_are_deleted_at_once_and_come_back(self):
        self.start_cluster()
        self.create_job("kept")
        began = time.monotonic()
        with ThreadPoolExecutor() as pool:
            list(pool.map(self.delete, self.names))
        self.assertLess(time.monotonic() - began, 60)
        self.start_cluster()
        self.assertIn("kept", self.control("job", "list").stdout)
        self.assertEqual(self.foundings(), 1)

    @slow
    def test_scaling_to_five_and_back(self):
        self.start_cluster()
        self.scale(5)
        (join,) = [v for v in self.pod["containers"][0]["env"] if v["name"] == "CARILLON_JOIN"]
        join["value"] = ",".join(f"{name}.$(DOMAIN):7600" for name in self.names)
        self.start(*self.names[3:])
        self.wait_voters(5)
        for name in ("carillon-4", "carillon-3"):
            self.control("member", "remove", name, "--yes")
            self.assertEqual(self.containers[name].wait(), 67)
        self.create_job("after")

    @slow
    def test_a_renewed_secret_is_used_without_a_restart(self):
        self.start_cluster()
        shown = ("cert", "show", "--endpoint", "127.0.0.1:7600", "-o", "name")
        before = self.control(*shown).stdout
        for file in (self.pki / FIRST).iterdir():
            file.unlink()
        self.scale(3)
        until("the new certificate is used", lambda: self.control(*shown).stdout != before)
