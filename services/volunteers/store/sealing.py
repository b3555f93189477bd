"""The import path of ``KeyRetired`` in earlier releases, kept for compatibility."""

from shared.keyring import KeyMissing as KeyRetired

__all__ = ["KeyRetired"]
