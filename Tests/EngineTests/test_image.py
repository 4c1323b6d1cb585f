"""The image, and the single `docker run` with which docs/operate/containers.md begins."""

import re
import shutil

from containers import EXAMPLE, LOCKED_DOWN, SEARCH_FOR_KEYS, Container, DockerTest, inside
from engines import ADDRESS, BOX, IMAGE, new_directory, run, until
from playwright.sync_api import expect, sync_playwright


class SingleNode(DockerTest):
    def start(self, volume, *options):
        options = ["--user=root", f"--volume={volume}:/var/lib/carillon", *options]
        return Container(self, "single-node", options=options).await_health()

    def anonymous_status(self, node, path="/api/v1/jobs"):
        url = f"https://{node.address}:7680{path}"
        options = ["--insecure", "--header", "Host: localhost:7680", "--output", "/dev/null"]
        return run("curl", *options, "--write-out", "%{http_code}", url, check=False).stdout

    def test_one_command_ends_with_a_console_in_the_browser(self):
        node = self.start(self.new_volume(), "--tty", "--publish=127.0.0.1:7680:7680")
        link = until("the link appears", lambda: re.search(r"https://\S+ticket=\w+", node.log))[0]
        cluster = inside(node)
        cluster.control("module", "apply", EXAMPLE)
        self.assertIn("412 machines", cluster.control("run", "sync-inventory", "--wait").stdout)
        with sync_playwright() as playwright:
            browser = playwright.chromium.launch(
                executable_path=shutil.which("chromium-headless-shell"), args=["--no-sandbox"]
            )
            page = browser.new_page(ignore_https_errors=True)
            page.goto("https://localhost:7680/jobs")
            self.assertIn("/sign-in", page.url)
            page.goto(link)
            page.wait_for_url("https://localhost:7680/")
            page.goto("https://localhost:7680/jobs")
            expect(page.get_by_role("link", name="sync-inventory").first).to_be_visible()

    def test_no_job_can_read_a_token_or_a_key(self):
        volume = self.new_volume()
        # Without root, the container has no second user for jobs.
        node = Container(self, "single-node", options=[f"--volume={volume}:/var/lib/carillon"])
        waiting = inside(node.await_health()).start("true")
        until("the hint appears", lambda: "Add --user root" in node.log)
        until("the job waits", lambda: "waiting" in inside(node).execution(waiting))
        run("docker", "stop", node.name)

        cluster = inside(self.start(volume))
        self.assertEqual(cluster.outcomes(waiting), ["COMPLETED"])
        self.assertEqual(cluster.run_command(SEARCH_FOR_KEYS), "7601 found: /tmp/planted\n")

    def test_a_stopping_container_lets_its_job_finish(self):
        node = self.start(self.new_volume())
        job = inside(node).start("echo begun; sleep 5")
        inside(node).await_log(job, "begun")
        run("docker", "restart", "--time=60", node.name)
        self.assertEqual(inside(node.await_health()).outcomes(job), ["COMPLETED"])

    def test_the_first_answer_on_the_network_is_a_refusal(self):
        node = Container(self, "single-node", options=LOCKED_DOWN)
        first = until("the console answers", lambda: self.anonymous_status(node).strip("0"))
        self.assertEqual(first, "401")
        until("the hint appears", lambda: "clusterctl console" in node.log)
        self.assertNotIn("cl_", node.log)

    def test_the_address_can_be_set_later_and_is_then_kept(self):
        volume = self.new_volume()
        address, published = f"{ADDRESS}:17650", "--publish=17650:7600"
        for options in [], [published, f"--env=CARILLON_ADVERTISE={address}"], [published]:
            node = self.start(volume, *options)
            until("the hint appears", lambda node=node: "clusterctl console" in node.log)
            members = inside(node).control("member", "list").stdout
            self.assertEqual(address in members, bool(options), members + node.log)
            run("docker", "stop", node.name)
        node = self.start(volume, "--env=CARILLON_ADVERTISE=localhost:7600")
        certificate = "/var/lib/carillon/pki/n1/certificate.pem"
        self.assertIn(ADDRESS, node.exec("clusterctl", "cert", "show", certificate).stdout)

    def test_a_new_container_keeps_the_data_and_closes_an_open_cluster(self):
        volume = self.new_volume()
        node = self.start(volume, "--env=CARILLON_INSECURE=true")
        inside(node).control("secret", "set", "kept", input="value")
        inside(node).control("access", "disable")
        self.assertEqual(self.anonymous_status(node), "200")
        run("docker", "stop", node.name)
        self.assertEqual(node.inspect()["State"]["ExitCode"], 0)

        node = self.start(volume)
        self.assertEqual(self.anonymous_status(node), "401")
        inside(node).run_command('test "$KEPT" = value', "--secret", "kept=KEPT")
        self.assertEqual(inside(node).names("host"), ["n1"])

    def test_a_lost_login_is_replaced_at_the_next_start(self):
        node = self.start(self.new_volume())
        node.exec("sh", "-c", "rm ~carillon/.config/carillon/logins.json")
        run("docker", "restart", node.name)
        self.assertIn("ticket=", inside(node.await_health()).control("console").stdout)

    def test_a_flag_that_could_select_an_unprotected_cluster_is_refused(self):
        done = run("docker", "run", "--rm", IMAGE, "single-node", "--data", "/tmp", check=False)
        self.assertEqual(done.returncode, 64)
        self.assertIn("unexpected argument '--data'", done.stderr)


class Image(DockerTest):
    def test_jobs_have_a_writable_home_directory(self):
        directory = new_directory()
        shutil.chown(directory, 12345)
        other_user = ["--user=12345:0", f"--volume={directory}:/var/lib/carillon"]
        node_flags = ["--found", "--workers=1", "--worker-isolation=none"]
        for command, options, home in [
            (node_flags, [], "/var/lib/carillon/home"),
            (node_flags, other_user, "/var/lib/carillon/home"),
            (
                ["dev", "--worker-environment", "PATH"],
                ["--user=12345", "--tmpfs=/tmp"],
                r"/tmp/\S+",
            ),
        ]:
            with self.subTest(options):
                node = Container(self, *command, options=[*LOCKED_DOWN, *options]).await_health()
                log = inside(node).run_command('touch ~/file && echo "$PWD"')
                self.assertRegex(log, rf"\A{home}\n\Z")
                node.remove()

    def test_the_launchers_have_their_programs(self):
        node = Container(self, "dev").await_health()
        cluster = inside(node)
        cluster.run_command("GET http://127.0.0.1:7690/livez", "--via", "http")
        cluster.run_command("ssh -G example.org && kubectl version --client")

    def test_orphans_are_reaped(self):
        node = Container(self, "dev")
        orphan = node.exec("sh", "-c", "sleep 0.1 & echo $!").stdout.strip()
        until("the orphan is reaped", lambda: node.exec("test", "!", "-e", f"/proc/{orphan}"), 20)

    def test_the_build_needs_exactly_one_package(self):
        context = new_directory() / "container"
        shutil.copytree(BOX / "container", context, ignore=shutil.ignore_patterns("*.deb"))
        for versions in [], [1, 2]:
            for version in versions:
                (context / f"dist/carillon_{version}_amd64.deb").touch()
            done = run("docker", "build", context, check=False)
            self.assertRegex(done.stderr, "must contain exactly one package for amd64: empty it")
