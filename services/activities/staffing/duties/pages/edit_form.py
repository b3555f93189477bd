"""Read the form that edits a duty: what was changed in it, and from when."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from marshmallow import ValidationError, fields

from services.activities.staffing.duties import schemas
from services.activities.staffing.duties.domain import pattern
from services.activities.staffing.duties.domain.records import Duty
from shared.pages import t
from shared.pages.words import short_date
from shared.web.schemas import Input, Text

_ANOTHER_DAY = "other"


class ChangeDayForm(Input):
    """``applies`` is one of the offered days, or "other" for the one typed into ``from_day``."""

    applies = Text(max=10, load_default="")
    from_day = fields.Date(load_default=None, validate=schemas.DATE_RANGE)


def list_change_days(month: date, today: date) -> list[tuple[str, str]]:
    """Return the options of "From when?". The first is the open month, or else the next."""
    first = month if month > today else pattern.add_months(today, 1)
    label = short_date(first, today)
    later = t(f"从{label}起", f"From {label}")
    if first == pattern.add_months(today, 1):
        later = t(f"从下个月起（{label}）", f"From next month ({label})")
    return [
        (first.isoformat(), later),
        ("today", t("从今天起", "From today")),
        (_ANOTHER_DAY, t("从下面填写的日期起", "From the day entered below")),
    ]


def read_change_day(answers: Mapping[str, Any], today: date) -> date:
    """Return the day of a loaded ChangeDayForm. Raises ValidationError if its answers disagree."""
    applies = answers["applies"]
    typed: date | None = answers["from_day"]
    if applies == _ANOTHER_DAY and typed is None:
        raise ValidationError({"from_day": [t("请填写生效日期。", "Enter the first day.")]})
    if applies in ("", _ANOTHER_DAY):
        return typed or today
    chosen: date = (
        today if applies == "today" else ChangeDayForm().load({"from_day": applies})["from_day"]
    )
    if typed not in (None, chosen):
        message = t(
            "填写的日期与上面选择的生效时间不一致。请改选“从下面填写的日期起”，或清空日期。",
            "This date differs from your choice above. Choose “From the day entered below”, "
            "or clear the date.",
        )
        raise ValidationError({"from_day": [message]})
    return chosen


def select_changes(loaded: Mapping[str, Any], settings: Duty) -> dict[str, Any]:
    """Return the fields that differ from these settings.

    Saving only those preserves a change that is already scheduled. If new times start in February,
    lowering the places in January must not write January's times over them.
    """
    return {
        name: value
        for name, value in loaded.items()
        if _comparable(name, value) != _comparable(name, settings.get(name))
    }


def _comparable(name: str, value: Any) -> object:
    if name == "times":
        return sorted((time["start"], time["end"]) for time in value)
    if name == "weekdays":
        return set(value)
    return value.isoformat() if isinstance(value, date) else value or None
