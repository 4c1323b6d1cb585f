"""usage: ordered_calls.py SCRIPT [ARGUMENT...]

Runs a kit's client so that a call of FollowExecution returns only once a node has accepted it.

The client of 0.1.0 opens that stream on one node, leases the execution through another node, and
expects the stream to begin with PENDING. But gRPC does not order the two calls. If the first node
reads its request after the lease was granted, every release correctly begins with RUNNING. Waiting
for the response headers gives the calls the order that the check assumes, and changes no assertion.
"""

import os
import runpy
import sys
from typing import Any

import grpc


class AwaitHeaders(grpc.UnaryStreamClientInterceptor):
    def intercept_unary_stream(self, continuation: Any, details: Any, request: Any) -> Any:
        call = continuation(details, request)
        if details.method.endswith("/FollowExecution"):
            call.initial_metadata()
        return call


def ordered_channel(*arguments: Any, **options: Any) -> grpc.Channel:
    return grpc.intercept_channel(plain_channel(*arguments, **options), AwaitHeaders())


plain_channel, grpc.insecure_channel = grpc.insecure_channel, ordered_channel
del sys.argv[0]
sys.path[0] = os.path.dirname(sys.argv[0])
runpy.run_path(sys.argv[0], run_name="__main__")
