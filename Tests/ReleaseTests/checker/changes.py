"""Every way in which this build's responses differ from those that a kit has recorded.

A kit is never edited. A difference that is intended is stated here, with its reason, as a change to
the expected records.
"""

import copy
from typing import Any

from kit import ARCHIVE, KIT
from migration import migrate

Record = dict[str, Any]


def correct_dead_letters(tables: dict[str, list[Record]]) -> None:
    """Before 0.6.0, `dead_letter` stayed true after a requeue or a discard."""
    requeued = {one["id"] for one in tables["executions"] if "requeued_as" in one}
    for one in tables["executions"] + tables["executions listed"]:
        was_discarded = one.get("labels", {}).get("customer") == "initech"
        if one["id"] in requeued or was_discarded:
            del one["dead_letter"]


def add_large_payloads(tables: dict[str, list[Record]]) -> None:
    """In 0.1.0, a list that was asked for payloads left out those above 4 KiB, and such results."""
    whole = {one["id"]: one for one in tables["executions"]}
    for one in tables["executions listed"]:
        for field, size in ("payload", "payload_bytes"), ("result", "result_bytes"):
            if (full := whole.get(one["id"], {})).get(size, 0) > 4096:
                one |= {field: full[field], size: full[size]}


def applied_to(stored: dict[str, list[Record]]) -> dict[str, list[Record]]:
    """Returns the tables as this build must return them. None stands for a field that must be absent."""
    tables = copy.deepcopy(stored)
    if "executions listed" in tables:
        if KIT.is_before("0.2.0"):
            add_large_payloads(tables)
        if KIT.is_before("0.6.0"):
            correct_dead_letters(tables)
    if KIT.is_before("0.7.0"):
        migrate(tables, ARCHIVE)
    return tables
