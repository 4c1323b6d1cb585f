"""The scripted worker of docs/reference/conformance.md, with the Python library."""

import os
import sys
from typing import Any

import carillon

worker = carillon.Worker(queues=sys.argv[1:])


def text(value: Any) -> str:
    if isinstance(value, str):
        return value
    units = b"".join(unit.to_bytes(2, "big") for unit in value)
    return units.decode("utf-16-be", "surrogatepass")


@worker.handler("script")
def script(context: carillon.Context) -> Any:
    for step in context.payload["steps"]:
        if step.get("attempt", context.attempt) != context.attempt:
            continue
        payload = context.secret(step["secret"]) if "secret" in step else step.get("payload")
        if "mark" in step:
            is_last = str(context.is_last_attempt).lower()
            with open(step["mark"], "a") as file:
                file.write(f"{context.execution} {context.attempt} {is_last}\n")
        elif "log" in step:
            context.log(text(step["log"]))
        elif "wait" in step:
            while not os.path.exists(step["wait"]):
                if context.signal.wait(0.01):
                    raise RuntimeError("the attempt was cancelled")
        elif "waitForCancel" in step:
            context.signal.wait()
        elif "enqueue" in step:
            context.enqueue(step["enqueue"], payload)
        elif "emit" in step:
            context.emit(step["emit"], payload)
        elif "snooze" in step:
            context.snooze(step["snooze"])
            break
        elif "return" in step:
            return step["return"]
        elif "returnBytes" in step:
            return "x" * (step["returnBytes"] - 2)
        elif "throw" in step:
            if step.get("final"):
                context.no_retry()
            raise RuntimeError(text(step["throw"]))
    return None


worker.run(concurrency=4)
