"""The conversion of payloads and options, which needs no cluster."""

import enum
import functools
import json
import unittest
from dataclasses import dataclass, make_dataclass
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from typing import Annotated, Literal, NamedTuple, NewType, TypedDict
from unittest import mock
from uuid import UUID

import pydantic

import carillon
from carillon import _json, api, testing
from carillon._messages import build

NOON, ID = datetime(2027, 1, 2, 12, tzinfo=UTC), UUID(int=1)
Color = enum.Enum("Color", {"RED": "red"})


@dataclass
class Tree:
    size: int
    parts: "list[Tree] | None" = None


class Model(pydantic.BaseModel, strict=True):
    paid_at: datetime = pydantic.Field(alias="paidAt")


class Row(TypedDict):
    day: date


class Pair(NamedTuple):
    id: UUID
    share: float


class Values(unittest.TestCase):
    def test_values_survive_the_round_trip(self):
        for cls, value, plain in [
            (datetime, NOON, "2027-01-02T12:00:00+00:00"),
            (Decimal, Decimal("0.10"), "0.10"),
            (dict[UUID, timedelta], {ID: timedelta(minutes=1)}, {str(ID): 60}),
            (dict[int, Color], {1: Color.RED}, {"1": "red"}),
            (Tree, Tree(1, [Tree(2)]), {"size": 1, "parts": [{"size": 2, "parts": None}]}),
            (tuple[Model, ...], (Model(paidAt=NOON),), [{"paidAt": "2027-01-02T12:00:00Z"}]),
            (Row, {"day": NOON.date()}, {"day": "2027-01-02"}),
            (Pair, Pair(ID, 1.0), [str(ID), 1]),
            (Annotated[NewType("Key", UUID), "note"], ID, str(ID)),
            (Decimal | str, "1", "1"),
        ]:
            with self.subTest(cls):
                self.assertEqual(json.loads(_json.dumps(value)), plain)
                found = carillon.convert(plain, cls)
                self.assertEqual((found, type(found)), (value, type(value)))

    def test_a_union_yields_the_type_that_was_sent_or_an_error(self):
        cancel, ship = (make_dataclass(name, [("order", int)]) for name in ("Cancel", "Ship"))
        refund = pydantic.create_model("Refund", order=int, amount=(int, 0))
        for cls, value in [
            (cancel | ship | refund, refund(order=7, amount=500)),
            (refund | cancel, cancel(7)),
            (list[cancel] | list[refund], [refund(order=7)]),
            (cancel | dict[str, int], cancel(7)),
            (datetime | date, NOON.date()),
        ]:
            self.assertEqual(carillon.convert(json.loads(_json.dumps(value)), cls), value)
        self.assertEqual(carillon.convert({"order": 7, "new": 1}, refund | cancel), cancel(7))
        with self.assertRaisesRegex(ValueError, "fits both Cancel and Ship"):
            carillon.convert({"order": 7}, make_dataclass("Ping", []) | cancel | ship)

    def test_the_order_of_a_union_decides_between_equal_fits(self):
        cancel, ship = (make_dataclass(name, [("order", int)]) for name in ("Cancel", "Ship"))
        broken = make_dataclass("Broken", [("order", "Undefined")])
        for value in {"order": 7}, {"order": 7, "new": 1}:
            self.assertEqual(carillon.convert(value, cancel | ship), cancel(7))
            self.assertEqual(carillon.convert(value, ship | cancel | broken), ship(7))

    def test_a_secret_is_never_replaced_with_asterisks(self):
        secret = pydantic.SecretStr
        shown = Annotated[
            secret, pydantic.PlainSerializer(secret.get_secret_value, when_used="json")
        ]
        login = pydantic.create_model("Login", keys=list[secret], shown=shown, note=str)
        plain = {"keys": [], "shown": "a", "note": "*" * 10}
        self.assertEqual(json.loads(_json.dumps(login(**plain))), plain)
        with self.assertRaisesRegex(TypeError, "Login.keys.0 would arrive"):
            _json.dumps([login(**plain | {"keys": ["b"]})])

    def test_an_optional_payload_may_be_missing(self):
        self.assertIsNone(carillon.convert({}, Tree | None, "payload"))

    def test_a_mismatch_names_its_place(self):
        for cls, plain, words in [
            (Tree, {"size": 1, "parts": [{"size": True}]}, r"value.parts\[0\].size .* int"),
            (Tree, {}, "missing.*size"),
            (Model, {}, "^value is not a valid Model: paidAt: Field required$"),
            (Model, 1, "Model: Input should be an object$"),
            (Decimal, "ten", "not a valid Decimal"),
            (Literal["a"], "b", "use one of 'a'"),
            (tuple[int, int], [1], "expected 2 items"),
            (Fraction, "1/2", "register_type"),
        ]:
            self.assertRaisesRegex(ValueError, words, carillon.convert, plain, cls)

    @mock.patch.dict(_json._registered)
    def test_a_registered_type_takes_precedence(self):
        carillon.register_type(Decimal, float)
        carillon.register_type(Pair, lambda pair: pair.share)
        self.assertEqual(_json.dumps([Decimal("1.5"), Pair(ID, 2)]), b"[1.5,2]")

    def test_only_an_annotation_with_types_has_to_resolve(self):
        def declared(text):
            def handler(context): ...

            handler.__annotations__ = {"context": text, "return": "Unknown"}
            return _json.declared_types(functools.partial(handler), carillon.Context)

        self.assertEqual(declared("carillon.Context[Tree, int]"), (Tree, int))
        self.assertEqual(declared("Unknown"), ())
        self.assertRaisesRegex(TypeError, "Unknown", declared, "carillon.Context[Unknown]")

    def test_options_become_fields(self):
        for options, fields in [
            (
                {"retries": 0, "retry": {"delay": 2}},
                {"retry": {"retries": 0, "delay": {"seconds": 2}}},
            ),
            ({"timeout": timedelta(minutes=1)}, {"timeouts": {"attempt": {"seconds": 60}}}),
            ({"concurrency": 2, "queue": None}, {"concurrency": {"limit": 2}}),
            ({"secrets": "db", "config": [1]}, {"secrets": [{"name": "db"}], "config": b"[1]"}),
            ({"retry": api.RetryPolicy(retries=1)}, {"retry": {"retries": 1}}),
        ]:
            self.assertEqual(build(api.Job, options), api.Job(**fields))

    def test_a_wrong_option_is_named(self):
        for options, words in [
            ({"priorty": 1}, "did you mean 'priority'"),
            ({"retry": {"dely": 1}}, "'retry.dely'"),
            ({"time_limit": 1}, "did you mean 'timeout'"),
            ({"attempts": 1}, "did you mean 'retries', which does not count the first"),
            ({"workers": 1}, "unknown option 'workers'$"),
            ({"retry": 3}, "retry must be a dict"),
            ({"timeout": "5"}, "invalid timeout '5'.*timedelta"),
            ({"timeout": float("inf")}, "invalid timeout inf"),
            ({"retries": -1}, "invalid retries -1"),
            ({"retries": 1, "retry": {"retries": 2}}, "pass only one"),
            ({"retry": {"backoff": "slow"}}, "use one of fixed, exponential"),
            ({"labels": {"a": []}}, "labels.a must be a string"),
        ]:
            self.assertRaisesRegex((TypeError, ValueError), words, build, api.Job, options)

    @mock.patch.dict("os.environ", clear=True)
    def test_handlers_can_be_registered_without_endpoints(self):
        for cls in carillon.Worker, carillon.ConsumerRunner:
            service = cls()
            service.handler("a")(lambda argument: None)
            self.assertRaisesRegex(ValueError, "no endpoints given", service.run)
            self.assertRaisesRegex(ValueError, "invalid address", cls, "nowhere")

    def test_the_key_of_a_testing_event_becomes_a_string(self):
        self.assertEqual(testing.event("a", {}, key=ID).key, str(ID))

    def test_the_testing_context_records_what_a_worker_would_send(self):
        context = testing.Context(secrets={"db": "hunter-two"})
        context.log("using", context.secret("db"))
        context.enqueue("next", [ID])
        context.progress(5, "begun")
        context.hold(timedelta(minutes=1))
        self.assertEqual(
            (context.logs, context.enqueued, context.last_progress, context.retry_request),
            (["using ***"], [("next", [str(ID)])], (5, "begun"), ("hold", 60)),
        )
