"""The import path of ``KeyRetired`` in earlier releases, kept for compatibility."""

from services.volunteers.store.encryption import KeyRetired

__all__ = ["KeyRetired"]
