"""Calls the API with plain grpcio and a descriptor set. Requests and responses are dictionaries."""

import base64
import json
import random
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

import grpc
from google.protobuf import (
    descriptor_pb2,
    descriptor_pool,
    json_format,
    message_factory,
)

PACKAGE = "carillon.v1."
# Errors that clients get while nodes restart. Such a call is retried with the same idempotency key.
TRANSIENT = {"UNAVAILABLE", "DEADLINE_EXCEEDED", "UNKNOWN", "CANCELLED"}


class Text(str):
    """The value of a bytes field, written as text."""


class Json(dict):
    """The value of a bytes field, written as a dictionary that is encoded as JSON."""


@dataclass
class Answer:
    """The result of a call.

    `code` is the gRPC status code, and `reason` comes from the ErrorInfo.
    """

    code: str = "OK"
    reason: str = ""
    fields: list[str] = field(default_factory=list)
    result: Any = None
    message: str = ""

    def __str__(self) -> str:
        if self.code == "OK":
            return f"OK {json.dumps(self.result, ensure_ascii=False)}"[:300]
        return f"{self.code} {self.reason} {self.fields or ''} {self.message}"[:300]


def encodable(value: Any) -> Any:
    """Converts the value to protobuf's JSON form, in which bytes are base64."""
    if isinstance(value, Text):
        return base64.b64encode(value.encode()).decode()
    if isinstance(value, Json):
        return base64.b64encode(json.dumps(value).encode()).decode()
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if isinstance(value, dict):
        return {name: encodable(item) for name, item in value.items()}
    if isinstance(value, list):
        return [encodable(item) for item in value]
    return value


class Schema:
    """The methods of carillon.v1, indexed by `Service.Method`."""

    def __init__(self, path: str) -> None:
        files = descriptor_pb2.FileDescriptorSet()
        with open(path, "rb") as file:
            files.ParseFromString(file.read())
        self.pool = descriptor_pool.DescriptorPool()
        for one in files.file:
            self.pool.AddSerializedFile(one.SerializeToString())
        self.methods: dict[str, Any] = {}
        for one in files.file:
            for service in one.service:
                if one.package + "." == PACKAGE:
                    found = self.pool.FindServiceByName(PACKAGE + service.name)
                    self.methods |= {f"{service.name}.{each.name}": each for each in found.methods}

    def message(self, name: str) -> Any:
        return message_factory.GetMessageClass(self.pool.FindMessageTypeByName(name))

    def request(self, method: str, fields: dict[str, Any]) -> bytes:
        kind = message_factory.GetMessageClass(self.methods[method].input_type)
        return json_format.ParseDict(encodable(fields), kind()).SerializeToString()

    def result(self, method: str, data: bytes) -> Any:
        kind = message_factory.GetMessageClass(self.methods[method].output_type)
        return json_format.MessageToDict(kind.FromString(data), preserving_proto_field_name=True)

    def writes(self) -> list[str]:
        """Returns the write methods: those that need more than the viewer role, except reads and downloads."""
        role: Any = self.pool.FindExtensionByName(PACKAGE + "role")
        viewer = role.enum_type.values_by_name["VIEWER"].number

        def is_write(name: str) -> bool:
            method = self.methods[name]
            options = message_factory.GetMessageClass(
                self.pool.FindMessageTypeByName("google.protobuf.MethodOptions")
            ).FromString(method.GetOptions().SerializeToString())
            reads = method.name.startswith(("Get", "List", "Check", "WhoAmI"))
            streams = method.server_streaming and not method.client_streaming
            return options.Extensions[role] != viewer and not reads and not streams

        return [name for name in self.methods if is_write(name)]

    def refusal(self, error: grpc.RpcError) -> Answer:
        answer = Answer(code=error.code().name, message=error.details() or "")
        # grpcio's type stubs do not declare that a metadata entry is a pair.
        trailers: Any = error.trailing_metadata() or ()
        details = dict(trailers).get("grpc-status-details-bin")
        if details:
            for one in self.message("google.rpc.Status").FromString(details).details:
                kind = one.type_url.rsplit("/", 1)[-1]
                if kind == "google.rpc.ErrorInfo":
                    answer.reason = self.message(kind).FromString(one.value).reason
                elif kind == "google.rpc.BadRequest":
                    bad = self.message(kind).FromString(one.value)
                    answer.fields = [each.field for each in bad.field_violations]
        return answer


class Cluster:
    """Holds a channel to each node. A call goes to one node, and moves on to the next if that is down."""

    def __init__(self, schema: Schema, endpoints: str, patience: float, token: str = "") -> None:
        self.schema, self.patience = schema, patience
        self.metadata = (("authorization", f"Bearer {token}"),) if token else ()
        options = [
            ("grpc.enable_http_proxy", 0),
            ("grpc.enable_retries", 0),
            ("grpc.initial_reconnect_backoff_ms", 100),
            ("grpc.max_reconnect_backoff_ms", 500),
            ("grpc.use_local_subchannel_pool", 1),
        ]
        # grpcio's type stubs do not cover calls that take and return bytes.
        self.channels: list[Any] = [
            grpc.insecure_channel(one, options) for one in endpoints.split(",")
        ]

    def once(
        self, method: str, body: bytes | list[bytes], key: str, node: int, timeout: float
    ) -> Answer:
        """Makes the call without retrying. If `body` is a list, it is sent as a client stream."""
        service, name = method.split(".")
        path = f"/{PACKAGE}{service}/{name}"
        channel = self.channels[node % len(self.channels)]
        metadata = self.metadata + ((("idempotency-key", key),) if key else ())
        try:
            if isinstance(body, list):
                data = channel.stream_unary(path)(iter(body), timeout=timeout, metadata=metadata)
            else:
                data = channel.unary_unary(path)(body, timeout=timeout, metadata=metadata)
        except grpc.RpcError as error:
            return self.schema.refusal(error)
        return Answer(result=self.schema.result(method, data))

    def stream(self, method: str, bodies: Iterator[bytes], node: int) -> Iterator[Any]:
        """Opens a bidirectional stream, and yields its responses. Raises `grpc.RpcError` if it fails."""
        service, name = method.split(".")
        channel = self.channels[node % len(self.channels)]
        call = channel.stream_stream(f"/{PACKAGE}{service}/{name}")
        for data in call(bodies, timeout=20, metadata=self.metadata):
            yield self.schema.result(method, data)

    def call(
        self, method: str, body: bytes | list[bytes], key: str = "", node: int | None = None
    ) -> Answer:
        """Retries transient errors for up to `patience` seconds. If `node` is set, calls only that node."""
        last = time.monotonic() + self.patience
        index = random.randrange(len(self.channels)) if node is None else node
        pause = 0.05
        while True:
            answer = self.once(method, body, key, index, timeout=10)
            if answer.code not in TRANSIENT or time.monotonic() > last:
                return answer
            time.sleep(pause)
            pause = min(pause * 2, 1)
            if node is None:
                index += 1
