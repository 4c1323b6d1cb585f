"""Masks secrets and credentials in a handler's output. See docs/guides/masking.md."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable

from .. import api
from . import commands, patterns, rules, secrets
from .markers import LINE, hide

_STRING = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"')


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

    def has_secret(self, data: bytes) -> bool:
        """Returns whether JSON contains a secret, either as it is written or in a decoded string."""
        if not (self._forms and data):
            return False
        text = data.decode(errors="replace")
        escaped = (json.loads(one) for one in _STRING.findall(text) if "\\" in one)
        return any(any(secrets.find(self._forms, one)) for one in (text, *escaped))

    def reject_secrets(self, data: bytes, what: str) -> None:
        """A masked value would be wrong without anybody noticing, and the real one must not be stored."""
        if self.has_secret(data):
            raise ValueError(
                f"{what} contains the value of one of the job's secrets: leave it out, "
                "or change the secret if it is a common word"
            )
