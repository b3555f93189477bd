"""Parse rule form input into stored rule values.

A rule's *unit* says how it is entered. HOURS are stored as minutes. STARS is a list of the hours
needed for each star rating, so "100, 300" becomes [6000, 18000]. WEIGHTS are the percentages at
which kinds of activity earn time credits. A blank field leaves its rule unchanged.
"""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from services.hours.core.rules.domain.validation import INTEGER_RANGES
from services.hours.core.rules.pages.labels import (
    DAYS,
    HOURS,
    MINUTES,
    MONTHS,
    PERCENT,
    ROUNDING,
    RULES,
    STARS,
    WEIGHTS,
    YES,
)
from shared.pages import Form, t
from shared.parsing import numbers
from shared.parsing.cells import read_pasted

# An activity kind and its percentage: "elderly = 150", "助老：150%" or "elderly 150".
_PAIR = re.compile(r"([^=:：＝]+?) ?[=:：＝ ] ?(\d{1,6}) ?[%％]?")
# Detects two pairs on one line: "elderly 150, youth 120" would give the kind "elderly 150, youth".
_SECOND_WEIGHT = re.compile(r"\d[ %％,，;；、]| \d+$")
# Patterns of the unit words that may follow a number, as in "3个工作日" (3 working days).
_UNITS = {
    MINUTES: numbers.MINUTES,
    PERCENT: numbers.PERCENT,
    MONTHS: numbers.MONTHS,
    DAYS: "个工作日|工作日",
}


def parse_rule_form(form_data: Mapping[str, str], keys: Iterable[str]) -> dict[str, Any]:
    """Parse the rules submitted in a form.

    ``values.<key>`` sets a rule; a ticked ``inherit.<key>`` gives None, which inherits the parent's
    value. Unparseable text is returned unchanged for validation to reject.
    """
    values: dict[str, Any] = {}
    for key in keys:
        text = form_data.get(f"values.{key}", "").strip()
        if f"inherit.{key}" in form_data:
            values[key] = None
        elif text:
            values[key] = _parse_value(RULES[key].unit, text)
    return values


def reword_errors(form: Form) -> None:
    """Replace errors worded for the API (minutes, JSON) with advice on what the form expects."""
    for key, rule in RULES.items():
        field = f"values.{key}"
        if field in form.errors and (advice := _advise(key, rule.unit)):
            form.errors[field] = [advice]


def _advise(key: str, unit: str) -> str:
    if unit == STARS:
        return t(
            "请从低到高填写小时数，如“100，300，600”。",
            "Enter hours from lowest to highest, such as 100, 300, 600.",
        )
    if unit == WEIGHTS:
        return t(
            "请每行填写一个活动类别和0至1000的整数，如“助老 = 150”。",
            "On each line, enter an activity type and a whole number up to 1000: elderly = 150.",
        )
    if key == "day_limit_parent":
        return t(
            "请填写不小于每日上限、不超过24的小时数。",
            "Enter a number of hours from the daily limit to 24.",
        )
    if unit == HOURS:
        min_minutes, max_minutes = INTEGER_RANGES[key]
        limit = f"{max_minutes // 60:,}"
        if min_minutes:
            return t(
                f"请填写大于0、不超过{limit}的小时数。",
                f"Enter a number of hours above 0 and up to {limit}.",
            )
        return t(f"请填写0至{limit}的小时数。", f"Enter a number of hours from 0 to {limit}.")
    return ""


def _parse_value(unit: str, text: str) -> Any:
    if unit == YES:
        return {"yes": True, "no": False}.get(text, text)
    if unit == ROUNDING:
        return text
    if unit == STARS:
        parts = [part for part in re.split(r"[\s,，、;；]+", text) if part]
        return [_parse_integer(part, HOURS) for part in parts]
    if unit == WEIGHTS:
        return _parse_weights(text)
    return _parse_integer(text, unit)


def _parse_integer(text: str, unit: str) -> int | str:
    """Return the value as stored (hours as minutes), or the text if it is not a whole number."""
    if unit == HOURS:
        hours = numbers.number_in(text, numbers.HOURS)
        # Rounding removes floating-point error, so that 4.1 hours are exactly 246 minutes.
        amount = None if hours is None else round(hours * 60, 6)
    else:
        amount = numbers.number_in(text, _UNITS[unit])
    return text if amount is None or amount > 10**9 or amount % 1 else int(amount)


def _parse_weights(text: str) -> dict[str, int] | str:
    """Read lines such as ``elderly = 150``; return the text if one is unclear or repeated."""
    weights = {}
    for row in read_pasted(text):
        pair = _PAIR.fullmatch(" ".join(row.text.split()))
        if pair is None or pair[1] in weights or _SECOND_WEIGHT.search(pair[1]):
            return text
        weights[pair[1]] = int(pair[2])
    return weights
