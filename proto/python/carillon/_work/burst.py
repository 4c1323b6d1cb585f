"""Finds out whether the cluster has nothing ready for an idle worker.

The protocol has no message for that, and a heartbeat can overtake a grant because it bypasses the log.
The worker therefore sends probes: progress reports for a lease that does not exist. Each one passes through
the log and changes nothing, so its response shows that all earlier entries have been applied.
"""

from __future__ import annotations

from .. import api

#: One probe for each step that can precede a lease: the leader's current entry, its reaction to that entry
#: (such as starting a listener), the grant, and the reading of the payload.
_PROBES = 4
#: Only listeners do not follow from the log at once: the leader looks for their events every 10 ms.
_LISTENER_SECONDS = 0.1


class Burst:
    def __init__(self) -> None:
        self.restart()

    def restart(self) -> None:
        """Discards the probes so far, because a lease or a new stream has made them meaningless."""
        self.sequence = self._answers = 0
        self._time = 0.0

    @property
    def is_over(self) -> bool:
        return self._answers >= _PROBES

    def probe(self, session: str, sequence: int, now: float) -> api.WorkRequest | None:
        """Returns the next probe, unless one is still on its way."""
        if self.sequence or now < self._time:
            return None
        self.sequence = sequence
        return api.WorkRequest(sequence=sequence, progress={"execution": session, "token": 1})

    def answered(self, retry_delay: float, now: float) -> None:
        """`retry_delay` is 0 unless the probe has to be repeated."""
        self._answers += not retry_delay
        self.sequence = 0
        self._time = now + max(retry_delay, _LISTENER_SECONDS if self._answers == 1 else 0)
