"""Sends a request with and without a field, and judges the difference."""

import copy
import json
import re

from .api import METHODS, Refused, put, sample
from .cases import OWN, SCENES, Acts, Guards, Repeats, Same, Shown, Warns
from .world import World

# These change by themselves between two reads.
MOVING = {"seen_time", "detail", "acknowledged_offset", "delivered_offset", "counting"}
# These differ between two worlds whatever the request says.
VOLATILE = MOVING | {
    *("token", "grant", "offset", "index", "first_offset", "last_offset", "position", "digest"),
    *("duration", "usual_duration", "estimate", "to_be_computed", "next_run_time"),
    *("behind", "touches", "hash", "version", "manifest"),
}


def pruned(value, hidden):
    if isinstance(value, dict):
        kept = {key: pruned(one, hidden) for key, one in value.items() if key not in hidden}
        return {key: one for key, one in kept.items() if one not in ({}, [{}])}
    return [pruned(one, hidden) for one in value] if isinstance(value, list | tuple) else value


def neutral(seen, world, hidden, echo):
    """The text of what was seen, without ids, the world's name, times and the keys in `hidden`."""
    seen = pruned([pruned(seen[0], {echo}), seen[1]], hidden)
    text = json.dumps(seen, sort_keys=True).replace(world.name, "NAME")
    if world.is_shared:
        return text
    # Cases use the years from 2035 on for times that matter, and leap days.
    text = re.sub(r"20(2\d|3[0-4])-(?!02-2[89]|03-01)\d\d-\d\dT[\d:.]+Z", "TIME", text)
    text = re.sub(r'(?<="launch_id": ")[0-9a-f]{32}', "ID", text)
    return re.sub(r"\b[0-9A-Z]{13}\b", lambda id: id[0] if id[0].isalpha() else "ID", text)


def warnings(value):
    if isinstance(value, dict):
        return value.get("warnings", []) + warnings(list(value.values()))
    return [found for one in value for found in warnings(one)] if isinstance(value, list) else []


class Trials:
    def __init__(self, api):
        self.api = api
        self.shared = {}
        self.controls = {}

    @staticmethod
    def scene(name, path):
        return SCENES.get(f"{name}:{path.split('.')[0]}") or SCENES[name]

    def prepare(self, name, path, given):
        """The scene, a world, and the request without the field's value."""
        scene = self.scene(name, path)
        if not scene.reads or name not in self.shared:
            world = World(self.api, is_shared=scene.reads)
            self.shared[name] = world, scene.request(world)
        world, request = self.shared[name]
        request = copy.deepcopy(request)
        for other, value in given.items():
            value = value(world) if callable(value) else copy.deepcopy(value)
            put(request, METHODS[name].input_type, other, value)
        return scene, world, request

    def send(self, name, path, field, case, is_set):
        """The world, whether the call succeeded, and what was seen."""
        scene, world, request = self.prepare(name, path, case.given)
        path, _, choice = path.partition("=")
        value = choice or (sample(field) if case.value is ... else case.value)
        # Both worlds get the records that the value names.
        value = value(world) if callable(value) else value
        if is_set != (value is OWN):
            put(request, METHODS[name].input_type, path, value if is_set else None)
        is_repeated = isinstance(case, Warns) and not scene.reads and not scene.send
        key = world.name if is_repeated else None
        try:
            answer = scene.send(world, request) if scene.send else self.api.send(name, request, key)
        except Refused as refusal:
            if name in ("Unfreeze", "Freeze"):
                self.thaw()
            return world, False, refusal.args
        if isinstance(case, Warns):
            again = self.api.send(name, request, key) if key else answer
            return world, True, [one for one in warnings(answer) if one in warnings(again)]
        return world, True, [answer, (case.then or scene.then)(world, answer)]

    def thaw(self):
        for freeze in self.api("ListFreezes").get("freezes", []):
            self.api("Unfreeze", freeze=freeze["id"])

    def objection(self, name, path, field, case):
        """What is wrong with the case; None if it holds."""
        world, succeeds, seen = self.send(name, path, field, case, True)
        if isinstance(case, Warns):
            *_, without = self.send(name, path, field, case, False)
            is_named = succeeds and any(f"{field.name} has no effect" in one for one in seen)
            return None if is_named and not without else f"warnings: {seen}; without it: {without}"
        if not succeeds and not isinstance(case, Guards | Same):
            return f"refused: {seen}"
        if isinstance(case, Guards):
            _, control_succeeds, control = self.send(name, path, field, case, False)
            return (
                None if control_succeeds and not succeeds else f"with: {seen}; without: {control}"
            )
        controls = self.controls_of(name, path, field, case)
        hidden = MOVING if world.is_shared else VOLATILE
        echo = None if isinstance(case, Shown) else field.name
        hidden = hidden - {field.name} if isinstance(case, Shown) else hidden
        seen = neutral(seen, world, hidden, echo)
        control, again = (neutral(one, other, hidden, echo) for other, _, one in controls)
        if isinstance(case, Same | Repeats):
            return None if seen == control else f"it differs:\n{seen}\n{control}"
        assert isinstance(case, Acts | Shown)
        if seen == control:
            return f"no difference: {seen}"
        # The difference counts only if two worlds without the field look the same.
        return None if again == control else f"worlds differ by themselves:\n{again}\n{control}"

    def controls_of(self, name, path, field, case):
        """Two trials without the field. Cases that add a field to the same request share them."""
        scene = self.scene(name, path)
        is_added = (case.value is not OWN or "=" in path) and not callable(case.value)
        key = id(scene), repr(case.given), case.then, None if is_added else path
        if scene.reads or key not in self.controls:
            first = self.send(name, path, field, case, False)
            # A refusal is no accident.
            second = self.send(name, path, field, case, False) if first[1] else first
            self.controls[key] = first, second
        return self.controls[key]

    def refusal(self, name, path, field):
        """The code and the message for a field that the current version does not act on."""
        scene, world, request = self.prepare(name, path, {})
        path, _, choice = path.partition("=")
        put(request, METHODS[name].input_type, path, choice or sample(field))
        try:
            scene.send(world, request) if scene.send else self.api.send(name, request)
        except Refused as refusal:
            return refusal.args
        finally:
            if name == "Unfreeze":
                self.thaw()
        return "OK", ""
