"""From the command that clusterctl prints to a crontab's line that runs on the new host."""

from controller import cluster
from groups import Group
from jobs import HostTest


class Joining(HostTest):
    def test_a_host_joins_and_runs_a_crontab_line_as_another_user(self):
        login = Group(self, "login")
        command = cluster().join_command("db1", "--user ann")
        # The command is pasted into a shell of root, which stays in the group. This Debian lacks sudo.
        login.sh(f"cat >/root/pasted <<'PASTED'\nsudo() {{ \"$@\"; }}\n{command}\nPASTED")
        login.start("bash /root/pasted")
        login.wait_for_worker("db1", set())
        self.assert_crontab_line_runs(login, "db1")
