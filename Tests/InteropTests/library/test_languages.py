"""Builds the examples in Go and Java with the guide's commands, and kills the leader under each."""

from library_case import Case, guide, run
from nodes import ROOT


class Languages(Case):
    def example(self, language):
        seen = []

        def open_ticket(context):
            seen.append(context.payload["n"])
            if len(seen) == 30:
                self.cluster.nodes[self.cluster.leader()].kill()
            return seen[-1]

        self.addCleanup(self.cluster.start)
        self.client.ensure_job("open-ticket")
        self.work({"open-ticket": open_ticket})
        env = self.cluster.client_environment() | {
            "CARILLON": str(ROOT),
            "CARILLON_ENDPOINTS": ",".join(self.cluster.leader_first()),
        }
        printed = run("bash", "-ec", guide("libraries")[language], cwd=self.folder, env=env)
        self.assertEqual(seen, list(range(1, 101)))
        self.assertEqual(printed.splitlines(), [f"COMPLETED {n}" for n in seen])
        self.assertFalse(all(node.is_running() for node in self.cluster.nodes.values()))

    def test_go(self):
        self.example("Go")
        protos = ROOT.glob("proto/**/*.proto")
        run("protoc", f"-I{ROOT}/proto", "--go_out=.", "--go-grpc_out=.", *protos, cwd=self.folder)

    def test_java(self):
        self.example("Java")
