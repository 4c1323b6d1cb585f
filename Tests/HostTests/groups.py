"""Control groups in the emulated machine, made as a service manager or a terminal would make them."""

from controller import cluster
from emulator import plain_host

AS_ANN = "setpriv --reuid=ann --regid=ann --clear-groups"


class Group:
    """A group below the root group, or the root group if the name is empty. It ends with the test."""

    def __init__(self, test, name: str, delegated: bool = False):
        self.sh = plain_host().sh
        self.path = f"/sys/fs/cgroup/{name}"
        self.log = f"/var/log/{name or 'root'}.log"
        self.pid = 0
        self.sh(f"mkdir -p {self.path}")
        if delegated:
            self.sh(f"cd {self.path}; chown ann: . cgroup.procs cgroup.subtree_control")
        test.addCleanup(self.kill if name else lambda: self.sh(f"kill {self.pid}", None))

    def start(self, command: str, user: str = "root", leaf: str = ".") -> int:
        """Starts a command in the background. No shell stays beside it in the group."""
        self.pid = int(
            self.sh(
                f"""cd /; rm -f {self.log}; (echo 0 >{self.path}/{leaf}/cgroup.procs
                export HOME=~{user}; exec {AS_ANN if user == "ann" else ""} {command}\n) >{self.log} 2>&1 &
                until [ "$(cat /proc/$!/comm)" != sh ]; do sleep 0.1; done; echo $!"""
            )
        )
        return self.pid

    def start_worker(self, host: str, user: str, leaf: str = ".") -> None:
        known = cluster().sessions(host)
        self.start(cluster().join_command(host), user, leaf)
        self.wait_for_worker(host, known)

    def wait_for_log(self, text: str) -> None:
        self.sh(
            f"""until grep -q {text} {self.log}; do
              kill -0 {self.pid} || {{ cat {self.log}; exit 1; }}
              sleep 2
            done"""
        )

    def wait_for_worker(self, host: str, known: set[str]) -> None:
        self.wait_for_log("slots=")
        cluster().wait_for_new_session(host, known)

    def read(self, file: str) -> str:
        return self.sh(f"cat {self.path}/{file}").strip()

    def output(self) -> str:
        return self.sh(f"cat {self.log}")

    def kill(self) -> None:
        self.sh(
            f"""cd {self.path}; echo 1 >cgroup.kill
            until grep -q 'populated 0' cgroup.events; do sleep 0.1; done"""
        )
