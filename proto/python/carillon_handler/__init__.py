"""Lets a function that was written for a module import its types in a `carillon.Worker` too."""

from carillon import Child, Context, Event

__all__ = ["Child", "Context", "Event"]
