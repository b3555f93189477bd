"""The type of a notification template."""

from dataclasses import dataclass


@dataclass(frozen=True)
class MessageTemplate:
    """Title and body in one language: ``str.format`` templates."""

    title: str
    body: str
