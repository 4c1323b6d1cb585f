"""Builds and sends requests for every method of the API, from its descriptors and a seed."""

import json
import random
import re

import grpc
from fields.api import METHODS, is_list, is_own
from fields.world import in_days
from google.protobuf import json_format, message_factory

# The kind of record that a field refers to, unless that is the field's own name.
KINDS = {
    **dict.fromkeys("parent causation correlation ids runs id".split(), "execution"),
    **dict.fromkeys("new_name prune_only source jobs job_name".split(), "job"),
    **dict.fromkeys("event_draft event_type event_filter".split(), "event"),
    **dict.fromkeys("required preferred on".split(), "selector"),
    **dict.fromkeys("address url proxy heartbeat_url".split(), "address"),
    **dict.fromkeys("handler_name flow_step".split(), "job"),
    **dict.fromkeys("secret_ref secret_reference secrets".split(), "secret"),
    **{"hello": "worker", "teams": "team", "queues": "queue", "modules": "module"},
    **{"hosts": "host", "hash": "bundle", "words": "job"},
}
SPAN = {"start_time": in_days(30), "end_time": in_days(1090)}
PAST = {"start_time": "2024-01-01T00:00:00Z", "end_time": "2025-01-01T00:00:00Z"}
# What a message needs in order to be valid. `...` is replaced by a name or an ID.
NEEDED = {
    "Job": {"name": ..., "command": "true"},
    "Schedule": {"job": ..., "name": "yearly", "cron": "0 0 29 2 *"},
    "Secret": {"name": ..., "value": "b3Blbi1zZXNhbWU="},
    "Pool": {"name": ..., "units": 3},
    "Consumer": {"name": ..., "filter": ...},
    "EventFilter": {"names": ...},
    "Hello": {"name": ..., "capacity": 1, "any_handler": True},
    "Silence": {"job": ..., "until_time": SPAN["start_time"]},
    "TimeRange": SPAN,
    "Selection": {"ids": ..., "filter": ""},
    "RequeueDeadLettersRequest": {"selection": {"filter": "reason:*"}},
    "DiscardDeadLettersRequest": {"selection": {"filter": "reason:*"}},
    "RenameJobRequest": {"new_name": ...},
    "RollbackJobRequest": {"version": 1},
    "GetJobVersionRequest": {"version": 1},
    "RecordSyncRequest": {"sync": {"error": "broken"}},
    "BackfillScheduleRequest": {"range": PAST},
    "ForecastRequest": {"range": SPAN},
    "ReprioritizeQueueRequest": {"priority": 1},
    "ReplayEventsRequest": {"first_offset": 1, "job": ...},
    "SubscribeRequest": {"offset": 1, "history_only": True, "filter": {"include_system": True}},
    "RunCommandRequest": {"command": "true", "placement": ...},
    "CallHookRequest": {"route": "push"},
    "GetExecutionRequest": {"include_logs": True},
    "ListExecutionsRequest": {"include_payloads": True},
    "SearchLogsRequest": {"text": "e"},
    "GetStatusRequest": {"alerts": True},
    "CheckAccessRequest": {"method": "GetJob", "resource": ...},
    "WorkRequest": {"hello": ...},
    "ConsumeRequest": {"open": ...},
    "Extend": {"by": "1s"},
    "CompleteExecutionRequest": {"complete": ...},
    "FailExecutionRequest": {"fail": ...},
    "ExtendLeaseRequest": {"extend": ...},
    "AppendLogsRequest": {"chunk": ...},
    "ReportProgressRequest": {"progress": ...},
    "ResolveSecretsRequest": {"names": ...},
}
WAITING = {"AwaitExecution", "WaitOperation", "Fetch", "LeaseExecutions"}


def serialized(name, request):
    message = message_factory.GetMessageClass(METHODS[name].input_type)()
    return json_format.ParseDict(request, message).SerializeToString()


def kind_of(field):
    name = field.name
    if name in ("name", "names"):
        name = re.sub(r"(?<=.)([A-Z])", r"_\1", field.containing_type.name).lower()
    return {"resolve_secrets_request": "secret", "resource": "job"}.get(name) or KINDS.get(
        name, name
    )


class Stranger:
    """Calls the API with one token. `known` maps each kind of record to names and IDs."""

    def __init__(self, address, token, known=None, seed=0):
        self.channel, self.token = grpc.insecure_channel(address), token
        self.known, self.random = known, random.Random(seed)

    def reference(self, descriptor):
        """Returns the path to the first field of a message that names a record."""
        for field in descriptor.fields:
            if (
                field.name == "filter"
                or NEEDED.get(descriptor.name, {}).get(field.name, ...) != ...
            ):
                continue
            if is_own(field.message_type):
                if path := self.reference(field.message_type):
                    return [field, *path]
            elif kind_of(field) in self.known and not field.enum_type:
                return [field]
        return []

    def requests(self, method):
        """Yields requests without a reference, and a plain and a random one for each known value."""
        message, path = method.input_type, self.reference(method.input_type)
        for density in (0, 0.3, 0.3, 0.3) if message.fields else (0,):
            yield self.message(message, density, {})
        for value in self.known[kind_of(path[-1])] if path else []:
            for density in 0, 0.15:
                yield self.message(message, density, dict.fromkeys(path, value))

    def message(self, descriptor, density, chosen, depth=0):
        needed = NEEDED.get(descriptor.name, {})
        fields = {name: value for name, value in needed.items() if value is not ...}
        for field in descriptor.fields:
            is_wanted = field in chosen or needed.get(field.name) is ...
            is_wanted |= field.name in ("execution", "token", "marks") and field.name not in fields
            # A job has so many fields that a request with the same share of them would never be valid.
            chance = density * min(1, 12 / len(descriptor.fields))
            is_free = field.name not in fields and depth < 3
            if is_wanted or is_free and self.random.random() < chance:
                for other in field.containing_oneof.fields if field.containing_oneof else []:
                    fields.pop(other.name, None)
                fields[field.name] = self.value(field, density, chosen, depth)
        return fields

    def value(self, field, density, chosen, depth):
        inner, pick, kind = field.message_type, self.random.choice, kind_of(field)
        if inner and inner.GetOptions().map_entry:
            is_text = inner.fields_by_name["value"].type == field.TYPE_STRING
            return {"host": pick(self.known["host"])} if is_text else {}
        if is_own(inner):
            one = self.message(inner, density, chosen, depth + 1)
        elif inner:
            usual = {"Timestamp": SPAN["start_time"], "Duration": "1s", "FieldMask": "labels"}
            one = usual.get(inner.name, {})
        elif field.enum_type:
            one = pick(field.enum_type.values).name
        elif field.type == field.TYPE_BOOL:
            one = True
        elif field.type == field.TYPE_BYTES:
            one = chosen.get(field) or pick(self.known.get(kind, ["e30="]))
        elif field.type == field.TYPE_STRING:
            one = chosen.get(field) or pick(self.known.get(kind, ["true"]))
        else:
            one = pick(self.known["fence"]) if field.type == field.TYPE_FIXED64 else pick([1, 2])
        return [one] if is_list(field) else one

    def send(self, name, request):
        """Returns the request's bytes, the status, the responses, and the bytes of all that came back."""
        method, sent = METHODS[name], serialized(name, request)
        ends = "history_only" in request or not method.server_streaming
        waits = not ends or name in WAITING or "wait" in request
        call = self.channel.stream_stream(f"/{method.containing_service.full_name}/{name}")(
            iter([sent]),
            metadata=[("authorization", f"Bearer {self.token}")],
            timeout=0.2 if waits else 30,
        )
        answers = []
        try:
            answers.extend(call)
        except grpc.RpcError:
            pass
        trailers = [value for _, value in call.trailing_metadata() or ()]
        texts = [one if isinstance(one, bytes) else one.encode() for one in trailers]
        received = b"\n".join([*answers, *texts, (call.details() or "").encode()])
        return sent, call.code().name, answers, received

    def read(self, name, **request):
        _, status, answers, received = self.send(name, request)
        assert status == "OK", f"{name}: {status}: {received}"
        answer = message_factory.GetMessageClass(METHODS[name].output_type).FromString(answers[0])
        return json.loads(json_format.MessageToJson(answer, preserving_proto_field_name=True))
