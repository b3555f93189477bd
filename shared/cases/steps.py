"""Helpers for alternative workflow steps, such as approve and reject, that share a URL or form."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from shared.cases.kind import Field, Step


def chosen(steps: Sequence[Step], values: dict[str, Any]) -> Step:
    """Pop ``verdict`` from the input and return the step to that state, by default the first."""
    target_state = values.pop("verdict", steps[0].to)
    return next(step for step in steps if step.to == target_state)


def asks_of(steps: Sequence[Step]) -> list[Field]:
    """Merge the steps' input fields. A field is required only if every step requires it."""
    required_by_step = [{field.name for field in step.asks if field.needed} for step in steps]
    fields = sorted(
        (field for step in steps for field in step.asks), key=lambda field: not field.needed
    )
    by_name = {field.name: field for field in fields}
    return [
        replace(field, needed=all(name in required for required in required_by_step))
        for name, field in by_name.items()
    ]
