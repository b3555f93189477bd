"""``kindhours verify``: check data consistency across services."""

from deploy.verify.main import command

__all__ = ["command"]
