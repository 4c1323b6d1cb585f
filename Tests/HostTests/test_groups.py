"""Workers in each kind of control group: their jobs run, and their limits hold."""

from controller import PATIENCE
from groups import AS_ANN, Group
from jobs import HostTest

LEAF = "carillon-main"


class AloneInItsGroup(HostTest):
    """The worker moves into a leaf, and the kernel enforces the limits."""

    def assert_kernel_limits(self, group: Group, name: str, user: str, host: str = "") -> None:
        self.assert_limits_hold(host or name, user, f"/{name}")
        self.assertEqual(group.sh(f"cat /proc/{group.pid}/cgroup"), f"0::/{name}/{LEAF}\n")
        self.assertEqual(group.read("cgroup.type"), "domain")

    def test_root_also_after_a_crash(self):
        group = Group(self, "root-alone")
        group.start_worker("root-alone", "root")
        self.assert_kernel_limits(group, "root-alone", "root")
        group.kill()
        # A group with controllers admits no process, so a service manager has to use the leaf.
        group.start_worker("restarted", "root", leaf=LEAF)
        self.assert_kernel_limits(group, "root-alone", "root", host="restarted")

    def test_a_plain_user_in_a_delegated_group(self):
        group = Group(self, "user-alone", delegated=True)
        group.start_worker("user-alone", "ann")
        self.assert_kernel_limits(group, "user-alone", "ann")

    def test_a_daemon_outlives_the_worker(self):
        def restart():
            group.sh(
                f"kill {group.pid}; while grep -q . {group.path}/{LEAF}/cgroup.procs; do sleep 1; done"
            )
            group.start_worker("keeps", "ann", leaf=LEAF)

        group = Group(self, "keeps", delegated=True)
        group.start_worker("keeps", "ann")
        self.assert_daemon_outlives(group.sh, "keeps", "/home/ann", "/keeps", [restart])

    def test_root_in_a_group_that_release_0_3_0_left_threaded(self):
        group = Group(self, "threaded")
        group.sh(f"cd {group.path}; echo +pids +cpu >cgroup.subtree_control; mkdir carillon.0.1.1")
        group.start("sleep infinity")
        self.assertEqual(group.read("cgroup.type"), "domain threaded")
        group.kill()
        group.start_worker("threaded", "root")
        self.assert_kernel_limits(group, "threaded", "root")


class InTheRootGroup(HostTest):
    def test_root_has_kernel_limits_beside_other_processes(self):
        Group(self, "").start_worker("root-group", "root")
        self.assert_limits_hold("root-group", "root", "")


class WithoutAGroupOfItsOwn(HostTest):
    """The worker leaves the group as it is, says so, and enforces the limits by sampling."""

    def assert_untouched(self, group: Group, other: int | None) -> None:
        self.assertEqual(group.read("cgroup.subtree_control"), "")
        self.assertEqual(group.read("cgroup.type"), "domain")
        if other:
            self.assertIn(str(other), group.read("cgroup.procs").split())
        self.assertRegex(group.output(), r"warning .*control group")

    def check(self, name: str, user: str, delegated: bool, shared: bool) -> None:
        group = Group(self, name, delegated)
        other = group.start("sleep infinity", user) if shared else None
        group.start_worker(name, user)
        self.assert_limits_hold(name, user, None)
        self.assert_untouched(group, other)

    def test_root_beside_another_process(self):
        self.check("root-shared", "root", delegated=False, shared=True)

    def test_a_plain_user_beside_another_process(self):
        self.check("user-shared", "ann", delegated=True, shared=True)

    def test_a_plain_user_in_a_group_that_is_not_delegated(self):
        self.check("not-delegated", "ann", delegated=False, shared=False)

    def test_a_terminal_that_release_0_3_0_left_threaded(self):
        group = Group(self, "old-terminal", delegated=True)
        shell = group.start("sleep infinity", "ann")
        group.sh(f"echo +pids +cpu >{group.path}/cgroup.subtree_control")
        self.assertEqual(group.read("cgroup.type"), "domain threaded")
        group.start_worker("old-terminal", "ann")
        self.assert_limits_hold("old-terminal", "ann", None)
        self.assertIn(str(shell), group.read("cgroup.procs").split())

    def test_a_node_in_a_terminal(self):
        group = Group(self, "terminal", delegated=True)
        shell = group.start("sleep infinity", "ann")
        node = "clusterd --name n1 --listen 127.0.0.1:7600 --data ~/node --found --workers 1"
        group.start(f"env CARILLON_INSECURE=true {node}", "ann")
        group.wait_for_log("leading")
        ctl = f"{AS_ANN} env HOME=/home/ann clusterctl"
        output = group.sh(
            f"""{ctl} --timeout {PATIENCE}s job create hello --command 'echo hello from $(id -un)'
            {ctl} execution run hello --wait --timeout {PATIENCE}s"""
        )
        self.assertIn("hello from ann", output)
        self.assert_untouched(group, shell)
