"""Every field of every request acts, is warned of, or is refused."""
