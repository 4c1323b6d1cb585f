"""The library worker, which runs on one of the machines."""

import json
import time

import carillon

worker = carillon.Worker(authority="/srv/pki/authority.pem", token_file="/srv/token")


@worker.handler("library")
def work(context: carillon.Context) -> None:
    def note(mark: str) -> None:
        entry = ["library", "run", int(context.due.timestamp()), mark, time.time(), "h2"]
        with open("/srv/ledger", "a") as ledger:
            ledger.write(json.dumps([*entry, context.execution, context.attempt]) + "\n")

    note("start")
    if not context.signal.wait(8):
        note("end")


worker.run(concurrency=8)
