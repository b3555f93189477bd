"""Read the form that ends an activity. Only times that the organiser changed become edits.

The time fields are ``at``, the end of the activity, and ``times.<sign-up id>.check_in_at`` or
``check_out_at``. Each has two companions: ``<name>.was`` is its initial text, such as "23:50", and
``<name>.shown`` is the full timestamp. Changing that text to "0:10" means the next day.
"""

import re
from collections.abc import Mapping
from datetime import datetime, timedelta
from hashlib import blake2b

from flask import request
from marshmallow import ValidationError

from services.activities.core.closing.domain.attendance import Times
from services.activities.core.closing.operations.ending import EndActivity
from services.activities.core.closing.pages.results_form import parse_results
from services.activities.core.closing.schemas import SummaryInput
from services.activities.core.programme.domain.records import Activity
from shared.pages import Form, t
from shared.pages.words import zone
from shared.parsing.times_of_day import parse_time_of_day
from shared.web import current

_TIME_FIELD = re.compile(r"times\.([0-9a-f]{24})\.(check_in_at|check_out_at|absent)")


def read_request(form: Form, activity: Activity, shift_id: str | None) -> EndActivity:
    """Return the submitted ending. Raises ValidationError."""
    values = request.form
    results = None
    if filled := [name for name in ("guests", "fen") if values.get(name, "").strip()]:
        typed = parse_results(form)
        results = {"guests": 0, "goods": {}, "fen": 0, **activity.get("results", {})}
        results |= {name: typed[name] for name in filled}
    return EndActivity(
        activity["_id"],
        current(),
        shift_id,
        at=_read_time(values, "at") or _read_shown(values, "at"),
        from_start="from_start" in values,
        times=_read_edits(values),
        fingerprint=values.get("fingerprint"),
        results=results,
        summary=form.load(SummaryInput(partial=True)).get("summary") or None,
    )


def digest_edits(values: Mapping[str, str]) -> str:
    """Identify the times changed in a form, to compare them with those previewed."""
    edits = sorted(
        (name, text)
        for name, text in values.items()
        if (name in ("at", "from_start") or _TIME_FIELD.fullmatch(name))
        and text.strip() not in ("", values.get(f"{name}.was"))
    )
    return blake2b(repr(edits).encode(), digest_size=12).hexdigest()


def _read_edits(values: Mapping[str, str]) -> dict[str, Times]:
    keys = {match[1] for name in values if (match := _TIME_FIELD.fullmatch(name))}
    edits = {
        key: Times(
            _read_time(values, f"times.{key}.check_in_at"),
            _read_time(values, f"times.{key}.check_out_at"),
            f"times.{key}.absent" in values,
        )
        for key in keys
    }
    return {key: times for key, times in edits.items() if times != Times()}


def _read_shown(values: Mapping[str, str], name: str) -> datetime | None:
    """Return the exact time that the page showed in a field."""
    try:
        shown = datetime.fromisoformat(values.get(f"{name}.shown", ""))
        return shown.astimezone(zone()) if shown.tzinfo and 2000 <= shown.year <= 2100 else None
    except ValueError:
        return None


def _read_time(values: Mapping[str, str], name: str) -> datetime | None:
    """Return a typed time of day, on the date nearest to the one shown, or None if unchanged."""
    text = values.get(name, "").strip()
    if not text or (text == values.get(f"{name}.was")):
        return None
    shown = _read_shown(values, name)
    time = parse_time_of_day(text)
    if shown is None or time is None:
        raise ValidationError({name: [t("请填写时间，例如 9:30。", "Enter a time, like 9:30.")]})
    typed = datetime.combine(shown.date(), time, zone())
    candidates = [typed + timedelta(days=days) for days in (0, -1, 1)]
    return min(candidates, key=lambda moment: abs(moment - shown))
