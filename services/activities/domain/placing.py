"""The import path of ``ShiftFull`` in earlier releases, kept for compatibility."""

from services.activities.domain.sign_up_rules import ShiftFull

__all__ = ["ShiftFull"]
