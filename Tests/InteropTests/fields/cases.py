"""What a case can say about a field, and the scenes in which requests are sent."""

import dataclasses
from collections.abc import Callable

# For a case without a value: the scene's own request has the field, and the other one lacks it.
OWN = object()


@dataclasses.dataclass
class Sent:
    """The request is sent with and without the field. Values may be functions of the `World`."""

    value: object = OWN
    # Other fields of both requests, by their paths.
    given: dict = dataclasses.field(default_factory=dict)
    # Observes more than the answer, instead of the scene's own `then`.
    then: Callable | None = None


class Acts(Sent):
    """It succeeds with the field, and more differs than the field's echo in the answer."""


class Guards(Sent):
    """It succeeds only without the field, as with a wrong `expected_version`."""


class Shown(Sent):
    """It describes a record, which shows it."""


class Warns(Sent):
    """A warning names the field, also in the answer to a repeat; without the field none does."""


class Same(Sent):
    """A value that is the default: nothing but its echo differs."""


class Repeats(Sent):
    """The cluster knows it, or the answer does not depend on it. Nothing differs; the manual lists it."""


@dataclasses.dataclass
class Tested:
    """One node cannot show it within a moment; this test does, as `FILE:FUNCTION` below its layer."""

    test: str


@dataclasses.dataclass
class Scene:
    # Prepares the records and returns a request that succeeds.
    request: Callable
    # Gets the world and the answer, and returns what there is to see afterwards.
    then: Callable = lambda w, answer: None
    # Whether all its requests can share one world, because they change nothing.
    reads: bool = False
    # Sends the request in another way than by one call.
    send: Callable | None = None


# By method, and then by path. A scene for a part of a request has the key `METHOD:FIELD`.
CASES = {}
SCENES = {}


def method(name, request, cases, **scene):
    SCENES[name] = Scene(request, **scene)
    CASES.setdefault(name.partition(":")[0], {}).update(cases)


def under(prefix, cases):
    """The cases of a message, for a request that has it in the field `prefix`."""

    def moved(case):
        if not isinstance(case, Sent):
            return case
        given = {f"{prefix}.{path}": value for path, value in case.given.items()}
        return dataclasses.replace(case, given=given)

    return {f"{prefix}.{path}": moved(case) for path, case in cases.items()}


def values(path, case, names):
    return {f"{path}={name}": case for name in names.split()}


def pages(name, filtered='create_time < "2001-01-01T00:00:00Z"', orders=True, **request):
    """The cases of a list that has two records or more."""

    def second_page(w):
        fields = {key: value(w) if callable(value) else value for key, value in request.items()}
        return w.api(name, page_size=1, **fields)["next_page_token"]

    cases = {"page_size": Acts(1), "page_token": Acts(second_page)}
    if filtered:
        cases["filter"] = Acts(filtered)
    return cases | ({"order_by": Acts("create_time asc")} if orders else {})


STALE = Guards(999_999)
LABELS = Shown({"team": "a"})
FAR = "2040-01-01T00:00:00Z"
