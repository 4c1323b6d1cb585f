"""Masks secrets and credentials in a handler's output. See docs/guides/masking.md."""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import Any

from .. import api
from .._values import encode
from . import commands, patterns, rules, secrets
from .markers import LINE, hide


class Masker:
    def __init__(self, values: Iterable[bytes], policy: api.MaskingPolicy) -> None:
        self._forms = {form for value in values for form in secrets.forms(value)}
        self._policy = policy

    def text(
        self, text: str, keys: patterns.PrivateKeys | None = None, is_cut: bool = False
    ) -> str:
        """Returns the masked text.

        `keys` tracks a private key that began in earlier text. Set `is_cut` if the text is
        truncated, and so may end in the middle of a secret.
        """
        hidden = list(secrets.find(self._forms, text))
        if is_cut:
            hidden += secrets.beginnings(self._forms, text)
        uses_defaults = self._policy.defaults or not self._policy.HasField("defaults")
        keys = keys or patterns.PrivateKeys()
        for line in LINE.finditer(text):
            found = rules.find(self._policy.rules, line[0])
            if uses_defaults:
                found += [*patterns.find(line[0]), *commands.find(line[0]), *keys.find(line[0])]
            hidden += [(line.start() + start, line.start() + end) for start, end in found]
        return hide(text, hidden)

    def secrets(self, text: str) -> str:
        return hide(text, secrets.find(self._forms, text))

    def json(self, data: bytes) -> bytes:
        """Masks secret values, but not patterns, and keeps the JSON valid."""
        return encode(self._value(json.loads(data)), "the value") if self._forms and data else data

    def _value(self, value: Any, is_secret: bool = False) -> Any:
        if isinstance(value, str):
            return "***" if is_secret else self.secrets(value)
        written = encode(value, "the value").decode()
        is_secret = is_secret or written in self._forms
        if isinstance(value, list):
            return [self._value(item, is_secret) for item in value]
        if isinstance(value, dict):
            members = {}
            for place, (key, item) in enumerate(value.items()):
                shown = self.secrets(key)
                members[f"{shown}{place}" if shown in members else shown] = self._value(
                    item, is_secret
                )
            return members
        return "***" if is_secret or self.secrets(written) != written else value
