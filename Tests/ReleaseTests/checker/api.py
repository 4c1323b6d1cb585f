"""Calls today's API with stock grpcio and a descriptor set, without generated code.

    api = Api("127.0.0.1:7601")
    job = api.JobService.CreateJob(job={"name": "report", "handler": "report.sh"})

Fields are given as keywords, messages as dictionaries. A refused call raises `Refused`.
"""

import datetime
import functools
import os
from time import monotonic
from typing import Any

import grpc
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

SERVICE_CONFIG = """{
  "methodConfig": [{
    "name": [{}],
    "retryPolicy": {
      "maxAttempts": 5, "initialBackoff": "0.05s", "maxBackoff": "1s", "backoffMultiplier": 2,
      "retryableStatusCodes": ["UNAVAILABLE"]
    }
  }],
  "loadBalancingConfig": [{"round_robin": {}}]
}"""


def load() -> descriptor_pool.DescriptorPool:
    with open(os.environ["CARILLON_TEST_SCHEMA"], "rb") as file:
        files = descriptor_pb2.FileDescriptorSet.FromString(file.read())
    pool = descriptor_pool.DescriptorPool()
    for one in files.file:
        pool.AddSerializedFile(one.SerializeToString())
    return pool


POOL = load()


def message(name: str) -> Any:
    """The class of a message, `carillon.v1.` left out."""
    full = name if name.startswith("google.") else "carillon.v1." + name
    return message_factory.GetMessageClass(POOL.FindMessageTypeByName(full))


@functools.cache
def option(part: Any, name: str) -> Any:
    """An option of options.proto, of a method, a field or an enum's value."""
    options, extension = part.GetOptions(), POOL.FindExtensionByName("carillon.v1." + name)
    return (
        message(options.DESCRIPTOR.full_name)
        .FromString(options.SerializeToString())
        .Extensions[extension]
    )


class Refused(Exception):
    """A call that failed: the status, and what its details say."""

    def __init__(self, error: Any) -> None:
        self.code = error.code().name
        self.message = error.details() or ""
        self.reason, self.domain, self.metadata = "", "", {}
        self.fields = []
        self.trailers = dict(error.trailing_metadata() or ())
        raw = self.trailers.get("grpc-status-details-bin")
        if raw:
            status = message("google.rpc.Status").FromString(raw)
            for detail in status.details:
                kind = detail.type_url.rsplit("/", 1)[-1]
                if kind == "google.rpc.ErrorInfo":
                    info = message(kind).FromString(detail.value)
                    self.reason, self.domain = info.reason, info.domain
                    self.metadata = dict(info.metadata)
                elif kind == "google.rpc.BadRequest":
                    bad = message(kind).FromString(detail.value)
                    self.fields = [one.field for one in bad.field_violations]
        super().__init__(f"{self.code} {self.reason}: {self.message}")


class Service:
    def __init__(self, channel: Any, full: str, metadata: Any) -> None:
        self._channel, self._full, self._metadata = channel, full, metadata
        self._methods = {one.name: one for one in POOL.FindServiceByName(full).methods}

    def __getattr__(self, name: str) -> Any:
        if name not in self._methods:
            raise AttributeError(f"{self._full} has no method {name}")
        method = self._methods[name]
        request = message_factory.GetMessageClass(method.input_type)
        response = message_factory.GetMessageClass(method.output_type)
        kinds = {
            (False, False): self._channel.unary_unary,
            (False, True): self._channel.unary_stream,
            (True, False): self._channel.stream_unary,
            (True, True): self._channel.stream_stream,
        }
        kind = (method.client_streaming, method.server_streaming)
        stub = kinds[kind](
            f"/{self._full}/{name}",
            request_serializer=request.SerializeToString,
            response_deserializer=response.FromString,
        )

        def call(
            requests: Any = None,
            /,
            *,
            timeout: float = 60,
            metadata: Any = None,
            trailers: Any = None,
            **fields: Any,
        ) -> Any:
            """`requests`: where the client streams; `trailers`: a dictionary to fill."""
            what = (request(**one) for one in requests) if kind[0] else request(**fields)
            pairs = tuple((self._metadata | (metadata or {})).items())
            if kind[1]:
                return Answers(stub(what, timeout=timeout, metadata=pairs), trailers)
            try:
                answer, done = stub.with_call(what, timeout=timeout, metadata=pairs)
            except grpc.RpcError as error:
                raise Refused(error) from None
            if trailers is not None:
                trailers.update(done.trailing_metadata() or ())
            return answer

        self.__dict__[name] = call
        return call


class Answers:
    """What a server streams; a failure is raised as `Refused`."""

    def __init__(self, call: Any, trailers: Any) -> None:
        self.call, self._trailers = call, trailers

    def __iter__(self) -> Any:
        return self

    def __next__(self) -> Any:
        try:
            return next(self.call)
        except StopIteration:
            if self._trailers is not None:
                self._trailers.update(self.call.trailing_metadata() or ())
            raise
        except grpc.RpcError as error:
            raise Refused(error) from None


class Api:
    """Every service of the nodes at `endpoints` (host:port, several separated by commas)."""

    def __init__(self, endpoints: str, metadata: Any = None) -> None:
        self.metadata = metadata or {}  # of every call
        options: list[tuple[str, Any]] = [
            ("grpc.enable_http_proxy", 0),
            ("grpc.max_receive_message_length", 64 << 20),
            ("grpc.initial_reconnect_backoff_ms", 100),
            ("grpc.max_reconnect_backoff_ms", 300),
        ]
        if "," in endpoints:
            endpoints = "ipv4:" + endpoints
            options.append(("grpc.service_config", SERVICE_CONFIG))
        self.channel = grpc.insecure_channel(endpoints, options=options)

    def __getattr__(self, name: str) -> Any:
        service = Service(self.channel, "carillon.v1." + name, self.metadata)
        self.__dict__[name] = service
        return service

    def pages(self, method: Any, field: Any, **fields: Any) -> Any:
        """Every record of a list, page by page."""
        records, token = [], ""
        while True:
            page = method(page_token=token, **{"page_size": 1000, **fields})
            records += getattr(page, field)
            token = page.next_page_token
            if not token:
                return records

    def close(self) -> None:
        self.channel.close()

    def __enter__(self) -> Any:
        return self

    def __exit__(self, *_: Any) -> None:
        self.close()


def span(seconds: float) -> Any:
    """A `google.protobuf.Duration` of so many seconds."""
    micros = round(seconds * 1_000_000)
    return {"seconds": micros // 1_000_000, "nanos": micros % 1_000_000 * 1000}


def moment(text: str) -> Any:
    """A `google.protobuf.Timestamp` of `2100-01-01T00:00:00Z`."""
    time = datetime.datetime.fromisoformat(text.replace("Z", "+00:00"))
    micros = round(time.timestamp() * 1_000_000)
    return {"seconds": micros // 1_000_000, "nanos": micros % 1_000_000 * 1000}


def plain(value: Any, field: Any = None, has_wording: bool = False) -> Any:
    """A message as what JSON has: names of enums, times and spans as text, bytes as text.

    Sentences for people are left out, unless `has_wording` is true.
    """
    if hasattr(value, "ListFields"):
        kind = value.DESCRIPTOR.full_name
        if kind == "google.protobuf.Timestamp":
            time = datetime.datetime.fromtimestamp(value.seconds, datetime.UTC)
            return f"{time:%Y-%m-%dT%H:%M:%S}.{value.nanos // 1000:06}Z"
        if kind == "google.protobuf.Duration":
            return f"{value.seconds}.{value.nanos // 1000:06}".rstrip("0").rstrip(".") + "s"
        fields: dict[str, Any] = {}
        for one, content in value.ListFields():
            if option(one, "wording") and not has_wording:
                continue
            if one.message_type and one.message_type.GetOptions().map_entry:
                fields[one.name] = {
                    str(key): plain(content[key], None, has_wording) for key in sorted(content)
                }
            elif hasattr(content, "extend"):
                fields[one.name] = [plain(item, one, has_wording) for item in content]
            else:
                fields[one.name] = plain(content, one, has_wording)
        return fields
    if field is not None and field.enum_type:
        known = field.enum_type.values_by_number.get(value)
        return known.name if known else value
    if isinstance(value, bytes):
        try:
            return value.decode()
        except UnicodeDecodeError:
            return {"hex": value.hex()}
    return value


class Worker:
    """A worker by plain calls: opens a session, takes leases, says how they ended."""

    def __init__(
        self, api: Any, name: str, queues: Any = (), capacity: int = 100, **hello: Any
    ) -> None:
        self.calls, self.grant = api.WorkerService, 0
        self.leases: dict[str, int] = {}
        # The attempts that the latest response to `lease` has asked to stop.
        self.cancels: list[Any] = []
        hello = {"any_handler": True, **hello}
        hello |= {"name": name, "queues": list(queues), "capacity": capacity}
        self.welcome = self.calls.OpenSession(hello=hello).welcome
        self.session, self.renewed = self.welcome.session, monotonic()

    @property
    def held(self) -> Any:
        return [{"execution": one, "token": token} for one, token in self.leases.items()]

    def lease(self, count: int = 1, wait: float = 5.0) -> Any:
        """What is not named as held is taken for lost on the way, and given again."""
        answer = self.calls.LeaseExecutions(
            session=self.session,
            count=count,
            last_grant=self.grant,
            held=self.held,
            wait=span(wait),
            timeout=wait + 60,
        )
        self.grant = max([self.grant] + [one.grant for one in answer.leases])
        self.leases |= {one.execution: one.token for one in answer.leases}
        self.cancels = list(answer.cancels)
        return list(answer.leases)

    def keep_alive(self) -> Any:
        self.renewed = monotonic()
        return self.calls.KeepAlive(session=self.session, last_grant=self.grant, held=self.held)

    def _say(self, method: Any, field: Any, lease: Any, fields: Any) -> Any:
        if monotonic() > self.renewed + 1:  # on a slow machine, many reports outlast a session
            self.keep_alive()
        word = {"execution": lease.execution, "token": lease.token, **fields}
        return method(session=self.session, last_grant=self.grant, **{field: word})

    def complete(self, lease: Any, **fields: Any) -> Any:
        answer = self._say(self.calls.CompleteExecution, "complete", lease, fields)
        self.leases.pop(lease.execution, None)
        return answer

    def fail(self, lease: Any, **fields: Any) -> Any:
        answer = self._say(self.calls.FailExecution, "fail", lease, fields)
        self.leases.pop(lease.execution, None)
        return answer

    def progress(self, lease: Any, percent: int, text: str = "") -> Any:
        fields = {"percent": percent, "message": text}
        return self._say(self.calls.ReportProgress, "progress", lease, fields)

    def log(self, lease: Any, lines: Any, offset: int = 0, **fields: Any) -> Any:
        """Appends (stream, text) as a chunk; the answer says where the next one begins."""
        now = datetime.datetime.now(datetime.UTC)
        size, chunk = 0, []
        for stream, text in lines:
            chunk.append(
                {
                    "offset": offset + size,
                    "time": moment(now.isoformat()),
                    "stream": stream,
                    "text": text,
                }
            )
            size += len(text.encode()) + 1
        data = message("LogLines")(lines=chunk).SerializeToString()
        fields |= {"attempt": lease.attempt, "offset": offset, "data": data}
        return self._say(
            self.calls.AppendLogs, "chunk", lease, {"uncompressed_bytes": size, **fields}
        )

    def close(self) -> None:
        self.calls.CloseSession(session=self.session, last_grant=self.grant)
