"""``kindhours demo``: simulate a season of activities on temporary servers."""

from deploy.demo.main import command

__all__ = ["command"]
