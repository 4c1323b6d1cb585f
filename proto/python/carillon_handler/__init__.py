"""Lets a handler written for a module use the same type imports when it runs in a `carillon.Worker`."""

from carillon import Child, Context, Event, register_type

__all__ = ["Child", "Context", "Event", "register_type"]
