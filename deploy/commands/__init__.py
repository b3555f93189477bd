"""The ``kindhours`` subcommands. Each module defines a ``command``."""
