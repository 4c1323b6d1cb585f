"""The FastAPI application of docs/guides/python-application.md."""

import http.client
import json
import os
import re
import subprocess
import sys
import uuid
from concurrent.futures import ThreadPoolExecutor

from library_case import Case, guide, run
from nodes import ROOT, eventually, free_port, wait_for_port

from carillon import api
from carillon._messages import ALIASES

# With --strict, mypy reports each of these comments that hides no error.
MISTAKES = """
import carillon
client = carillon.Client()
client.enqueue("a", priorty=1)  # type: ignore[call-arg]
client.apply_job("a", retries="5")  # type: ignore[arg-type]
client.apply_job("a", retry={"dely": 1})  # type: ignore
client.result_as("a", int).upper()  # type: ignore[attr-defined]
async def handler(context: carillon.Context[int], plain: carillon.Context) -> None:
    await carillon.AsyncClient().publish("a", plain.payload.any, heders={})  # type: ignore[call-arg]
    context.payload.upper()  # type: ignore[attr-defined]
"""


class Application(Case):
    def setUp(self):
        super().setUp()
        self.write(guide("python-application"))

    def test_its_types_and_unit_tests_pass_without_a_cluster(self):
        methods = {"Job": "apply_job", "EnqueueRequest": "enqueue", "EventDraft": "publish"}
        calls = [f"client.{methods[m]}('a', {name}=None)\n" for m in methods for name in ALIASES[m]]
        calls += [
            "client.apply_job('a', timeout='1h30m', rate='10/m', notify='a@example.org', on=['a'])\n",
            "client.apply_job('a', notify=['a'], target='all', resources={'memory_bytes': '1GiB'})\n",
            "carillon.Jobs('a').job('a', schedules={'a': {'every': 300, 'timezone': 'UTC'}})\n",
            "client.wait(client.enqueue('a', delay='5m', not_before='2040-01-01T00:00Z'), '1m')\n",
        ]
        self.write({"mistakes.py": MISTAKES + "".join(calls)})
        programs = guide("python", "python-workers")
        self.write({name: text for name, text in programs.items() if name != "worker.py"})
        env = {"PATH": os.environ["PATH"], "PYTHONPATH": str(ROOT / "proto/python")}
        run(sys.executable, "-m", "mypy", "--strict", ".", cwd=self.folder, env=env)
        run(sys.executable, "-B", "-m", "unittest", "test_shop", cwd=self.folder, env=env)

    def request(self, path, body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=90)
        self.addCleanup(connection.close)
        headers = {"Content-Type": "application/json", "Connection": "close"}
        connection.request("POST" if body else "GET", path, body and json.dumps(body), headers)
        response = connection.getresponse()
        return response.status, json.load(response)

    def test_nothing_is_lost_or_repeated_when_the_leader_is_killed(self):
        self.port = free_port()
        flags = f"--bind 127.0.0.1:{self.port} --workers 2 --preload --log-level warning"
        command = f"-m gunicorn web:app --worker-class uvicorn_worker.UvicornWorker {flags}"
        web = self.spawn(sys.executable, *command.split())
        self.addCleanup(lambda: web.terminate() or web.wait(60))
        wait_for_port(self.port)
        self.assertEqual(self.request("/receipts/malformed")[0], 404)
        worker = self.spawn(sys.executable, "tasks.py", stderr=subprocess.PIPE)
        ledger = self.spawn(sys.executable, "ledger.py", stdout=subprocess.PIPE)
        orders = [str(uuid.uuid4()) for _ in range(60)]
        self.addCleanup(self.cluster.start)

        def consumer():
            request = api.GetConsumerRequest(consumer="ledger")
            return self.client.call(api.ConsumerService.GetConsumer, request)

        def buy(order):
            if order == orders[25]:
                leader.kill()
            body = {"id": order, "amount": "9.90"}
            [(status, execution)] = {self.request("/orders", body) for _ in range(2)}
            self.assertEqual(status, 202)
            self.assertEqual(self.request(f"/receipts/{execution}")[1].get("order"), order)
            return execution

        self.assertEqual(self.ended(buy(orders[0])).logs, f"INFO:shop:charging order {orders[0]}\n")
        eventually("the consumer's start", lambda: consumer().acknowledged)
        leader = self.cluster.nodes[self.cluster.leader()]
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(buy, orders[1:]))
        eventually("all bookings", lambda: consumer().acknowledged == len(orders), 90)
        for process in worker, ledger:
            process.terminate()
            self.assertEqual(process.wait(60), 0)
        self.assertCountEqual(re.findall("charging order (.*)", worker.stderr.read()), orders)
        self.assertCountEqual(ledger.stdout, [f"{order} 9.90\n" for order in orders])
