"""Carillon for Django. See docs/guides/django.md in the Carillon repository.

Django imports this package before its models can be used, so the task backend is in `backend`.
"""

from ._connections import manage_connections
from ._tasks import Deduplicated, current_context, job

__all__ = ["Deduplicated", "current_context", "job", "manage_connections"]
