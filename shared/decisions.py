"""Explain a refusal to the second person who decides something: who was first, how and when."""

from collections.abc import Mapping
from datetime import datetime, tzinfo
from typing import Any, TypeVar

from shared.refusal import Refusal, write_date

Error = TypeVar("Error", bound=Refusal)


def with_decision(
    error: Error,
    person: Mapping[str, Any] | None,
    outcome: tuple[str, str],
    at: datetime,
    zone: tzinfo,
) -> Error:
    """Add the earlier decision to the error's message, if ``person``, who made it, is known.

    ``outcome`` is in Chinese and English. The caller must be allowed to read the decided record.
    """
    if name := person and (person.get("name") or person.get("number")):
        time = f"{at.astimezone(zone):%Y-%m-%d %H:%M}"
        error.note = (
            f"{name}已于{write_date(time, 'zh')} 处理，结果：{outcome[0]}。",
            f" Decided by {name} on {write_date(time, 'en')}: {outcome[1]}.",
        )
    return error
