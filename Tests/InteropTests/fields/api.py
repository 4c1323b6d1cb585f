"""The API by its descriptors: its methods, the fields of their requests, and calls with dictionaries."""

import base64
import importlib
import pkgutil
import queue

import grpc
from google.api import annotations_pb2
from google.protobuf import json_format, message_factory

import carillon.v1
from carillon.v1 import options_pb2

FILES = [
    importlib.import_module(f"carillon.v1.{module.name}").DESCRIPTOR
    for module in pkgutil.iter_modules(carillon.v1.__path__)
    if module.name.endswith("_pb2")
]
METHODS = {
    method.name: method
    for file in FILES
    for service in file.services_by_name.values()
    for method in service.methods
}


class Refused(Exception):
    """A call has failed; the arguments are its code and its message."""


def encoded(text):
    """The JSON form of a field of bytes."""
    return base64.b64encode(text.encode() if isinstance(text, str) else text).decode()


def is_write(method):
    """Whether the method's request becomes a command in the log."""
    options = method.GetOptions().Extensions
    return not options[annotations_pb2.http].get and not options[options_pb2.no_command]


def leaves(method):
    """Each field and enum value of a request, as (path, descriptor, what its options say).

    The options say "refused", "deleted", "output" or nothing. A value's path ends with `=NAME`."""
    writes = is_write(method)

    def walk(message, prefix, outer):
        for field in message.fields:
            path, options = prefix + field.name, field.GetOptions().Extensions
            inner = field.message_type
            if options[options_pb2.output_only]:
                yield path, field, "output"
            elif writes and options[options_pb2.until]:
                yield path, field, "deleted"
            elif writes and options[options_pb2.not_stored]:
                yield path, field, "refused"
            elif field.enum_type:
                for value in field.enum_type.values[1:]:
                    refused = value.GetOptions().Extensions[options_pb2.value_not_stored]
                    yield f"{path}={value.name}", field, "refused" if writes and refused else ""
            elif is_own(inner) and inner not in outer:
                yield from walk(inner, path + ".", [*outer, inner])
            else:
                yield path, field, ""

    return list(walk(method.input_type, "", [method.input_type]))


def is_own(message):
    return message and message.file in FILES and not message.GetOptions().map_entry


def is_list(field):
    return field.label == field.LABEL_REPEATED


def sample(field):
    """Any value that makes the field count as set."""
    if field.message_type and field.message_type.GetOptions().map_entry:
        return {"a": "b"}
    if field.message_type:
        times = {"Timestamp": "2040-01-01T00:00:00Z", "Duration": "1s"}
        one = times.get(field.message_type.name, {})
    else:
        others = {field.TYPE_STRING: "x", field.TYPE_BYTES: encoded("1"), field.TYPE_BOOL: True}
        one = others.get(field.type, 1)
    return [one] if is_list(field) else one


def put(request, message, path, value):
    """Sets a field, or removes it for None. In a list of messages it is that of the last one."""
    name, _, rest = path.partition(".")
    field = message.fields_by_name[name]
    for other in field.containing_oneof.fields if field.containing_oneof else []:
        if other is not field and value is not None:
            request.pop(other.name, None)
    if rest:
        inner = request.setdefault(name, [{}] if is_list(field) else {})
        put(inner[-1] if is_list(field) else inner, field.message_type, rest, value)
    elif value is None:
        request.pop(name, None)
    else:
        request[name] = [value] if is_list(field) and isinstance(value, str) else value


class API:
    def __init__(self, address):
        self.address = address
        self.channel = grpc.insecure_channel(address)

    def __call__(self, method, /, **request):
        return self.send(method, request)

    def send(self, name, request, key=None):
        """The answer; of a stream from the server, the list of its messages."""
        method = METHODS[name]
        if method.server_streaming:
            return list(self.stream(name, [request]))
        call = self.channel.stream_unary(*self._codec(method))
        try:
            metadata = [("idempotency-key", key)] if key else []
            return call(iter([self._message(method, request)]), metadata=metadata, timeout=10)
        except grpc.RpcError as error:
            raise Refused(error.code().name, error.details()) from None

    def stream(self, name, requests):
        method = METHODS[name]
        messages = (self._message(method, request) for request in requests)
        call = self.channel.stream_stream(*self._codec(method))(messages, timeout=10)
        try:
            yield from call
        except grpc.RpcError as error:
            raise Refused(error.code().name, error.details()) from None
        finally:
            call.cancel()

    def converse(self, name):
        """A two-way stream: a function that sends a message, or the end for None, and the answers."""
        pending = queue.SimpleQueue()
        return pending.put, self.stream(name, iter(pending.get, None))

    @staticmethod
    def _message(method, request):
        if isinstance(request, bytes):
            return request
        message = message_factory.GetMessageClass(method.input_type)()
        return json_format.ParseDict(request, message).SerializeToString()

    @staticmethod
    def _codec(method):
        answer = message_factory.GetMessageClass(method.output_type)
        return (
            f"/{method.containing_service.full_name}/{method.name}",
            None,
            lambda data: json_format.MessageToDict(
                answer.FromString(data), preserving_proto_field_name=True
            ),
        )
