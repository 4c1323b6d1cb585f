"""The parts of a worker. `Session` makes all decisions, and has no clock, thread or socket."""
