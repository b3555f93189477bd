"""Validate the values of hour rules.

The keys are the fields of ``Rules`` in values.py, which documents each. ``minimum_share`` is a
percentage, and ``notice_days`` and ``recording_days`` are working days. An error's ``wanted`` and
``wanted_zh`` describe a valid value in English and Chinese.
"""

from collections.abc import Mapping
from itertools import pairwise
from typing import Any

from services.hours.core.rules.domain.refusals import RuleInvalid, RulesEmpty, RuleUnknown
from services.hours.core.rules.domain.values import DAY, DOWN, NEAREST

_MAX_WALLET_MINUTES = 100_000 * 60
INTEGER_RANGES: Mapping[str, tuple[int, int]] = {
    "grace_before": (0, DAY),
    "grace_after": (0, DAY),
    "step": (1, 60),
    "minimum_share": (0, 100),
    "break_after": (0, DAY),
    "break_minutes": (0, DAY),
    "day_limit": (1, DAY),
    "day_limit_parent": (1, DAY),
    "travel_minutes": (0, 600),
    "notice_days": (0, 60),
    "cap_minutes": (0, _MAX_WALLET_MINUTES),
    "redeem_from": (0, _MAX_WALLET_MINUTES),
    "expire_months": (0, 240),
    "recording_days": (1, 365),
}
"""Inclusive ranges of the integer rules, in minutes unless the name says otherwise."""
CHOICES: Mapping[str, tuple[object, ...]] = {
    "rounding": (DOWN, NEAREST),
    "stars_on_application": (False, True),
    "back_entry_allowed": (False, True),
    "identity_required": (False, True),
}
_MAX_STARS = 20
_MAX_WEIGHTS = 100
_MAX_KIND_LENGTH = 50
_MAX_WEIGHT = 1_000


def validate_rules(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values validated for storage; None clears an organisation's own value.

    Raises RulesEmpty, RuleUnknown, RuleInvalid; ``field`` is "values.<key>".
    """
    if not values:
        raise RulesEmpty(field="values")
    validated = {key: _validate_value(key, value) for key, value in values.items()}
    # The parent organisation may approve a day's minutes from ``day_limit`` up to
    # ``day_limit_parent``. The two are compared here only if this change sets both.
    low = validated.get("day_limit")
    high = validated.get("day_limit_parent")
    if low and high and low > high:
        raise RuleInvalid(
            field="values.day_limit_parent",
            wanted_zh="不小于每日上限的分钟数",
            wanted="no less than the daily limit",
        )
    return validated


def _validate_value(key: str, value: Any) -> Any:
    field = f"values.{key}"
    if value is None and (key in INTEGER_RANGES or key in CHOICES or key in ("stars", "weights")):
        return None
    if key in INTEGER_RANGES:
        low, high = INTEGER_RANGES[key]
        if not _is_int_between(value, low, high):
            bounds = f"{low:,}–{high:,}"
            raise RuleInvalid(
                field=field, wanted_zh=f"{bounds}之间的整数", wanted=f"a whole number, {bounds}"
            )
    elif key in CHOICES:
        # Compare types too, because 1 == True in Python.
        if not any(type(value) is type(choice) and value == choice for choice in CHOICES[key]):
            names = ", ".join(str(choice).lower() for choice in CHOICES[key])
            raise RuleInvalid(field=field, wanted_zh=f"以下之一：{names}", wanted=f"one of {names}")
    elif key == "stars":
        return _validate_stars(value)
    elif key == "weights":
        return _validate_weights(value)
    else:
        raise RuleUnknown(field=field[:100], key=key[:50])
    return value


def _validate_stars(value: Any) -> list[int]:
    """Validate star thresholds: minutes in ascending order."""
    is_valid = (
        isinstance(value, list | tuple)
        and 1 <= len(value) <= _MAX_STARS
        and all(_is_int_between(threshold, 1, _MAX_WALLET_MINUTES) for threshold in value)
        and all(low < high for low, high in pairwise(value))
    )
    if not is_valid:
        raise RuleInvalid(
            field="values.stars",
            wanted_zh="从低到高的整数分钟，如 [6000, 18000]",
            wanted="whole minutes in ascending order, for example [6000, 18000]",
        )
    return list(value)


def _validate_weights(value: Any) -> dict[str, int]:
    """Validate weights: a percentage per activity kind."""
    is_valid = (
        isinstance(value, Mapping)
        and len(value) <= _MAX_WEIGHTS
        and all(isinstance(kind, str) and 1 <= len(kind) <= _MAX_KIND_LENGTH for kind in value)
        # The kinds become keys in MongoDB, where these two characters have a meaning.
        and not any("." in kind or "$" in kind for kind in value)
        and all(_is_int_between(weight, 0, _MAX_WEIGHT) for weight in value.values())
    )
    if not is_valid:
        raise RuleInvalid(
            field="values.weights",
            wanted_zh='活动类别与百分比（0–1,000 的整数），如 {"elderly": 150}',
            wanted='a whole percentage (0–1,000) per activity type, for example {"elderly": 150}',
        )
    return dict(value)


def _is_int_between(value: Any, low: int, high: int) -> bool:
    return type(value) is int and low <= value <= high
