"""What schemathesis needs to know beyond the OpenAPI document."""

import re

import schemathesis

# What JSON Schema cannot say: which fields exclude each other, that a content type decides how a
# payload is written, and the range of a number or a time that is written as a string.
BEYOND_THE_SCHEMA = re.compile(
    r"this value contradicts |since the content type is not JSON|the bundle is empty"
    r"|: '[0-9]{20,}' is not a whole number|: '-?[0-9.]{12,}s' is not a number of seconds"
    r"|: '(0000|0001|9999)-[-0-9T:.+Z]+' is not a time"
)


@schemathesis.hook
def before_load_schema(context, document):
    """Drops the optional headers: random ones would have most requests refused for the same reason."""
    for operations in document["paths"].values():
        for operation in operations.values():
            operation["parameters"] = [
                found for found in operation["parameters"] if "$ref" not in found
            ]
            for media in operation.get("requestBody", {}).get("content", {}).values():
                leave_required_fields_to_the_node(media["schema"])
    for name, schema in document["components"]["schemas"].items():
        if name.endswith("Input"):
            leave_required_fields_to_the_node(schema)


def leave_required_fields_to_the_node(schema):
    """It is the node that refuses a request without them, which test_document.py checks."""
    schema.pop("if", None)
    schema.pop("then", None)
    properties = schema.get("properties", {})
    for name in schema.pop("required", []):
        if name in properties:
            properties[name] = {"anyOf": [properties[name], {"type": "null"}]}


@schemathesis.check
def gateway_accepts_what_the_schema_allows(context, response, case):
    """A valid request may still name no job or hold no cron expression, but it is the node that says so."""
    if response.status_code not in (400, 413, 415) or "carillon-node" in response.headers:
        return
    if case.meta is None or not case.meta.generation.mode.is_positive:
        return
    message = response.json()["error"]["message"]
    assert BEYOND_THE_SCHEMA.search(message), f"the gateway refused a valid request: {message}"


@schemathesis.check
def gateway_refuses_what_the_schema_forbids(context, response, case):
    """An invalid body must not reach the node, whose own refusal would hide that it did."""
    if case.meta is None or "carillon-node" not in response.headers:
        return
    body = next(
        (part for place, part in case.meta.components.items() if place.value == "body"), None
    )
    is_json = case.media_type == "application/json"
    assert not (body and is_json and body.mode.is_negative), "the gateway let an invalid body pass"
