"""Leaves a packaged cluster alone through an upgrade from the previous release and random faults, and
then accounts for every scheduled run and every email. Each machine has its own namespaces and systemd,
so nothing is installed on this one. Requires root and tools/setup --tests.
"""
