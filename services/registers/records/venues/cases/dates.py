"""Keep the days from which a venue, its level and its person in charge count.

since, left_on   its opening and its closing
gaps             [{day, until}]: the times for which it was out of use before it reopened
model_since      the day from which it has had the level ``model_of``
former_levels    the ``Recognition`` of each level that it had before
since_period, model_since_period
                 those dates as they were stated, such as "2016"
"""

from datetime import date

from services.registers.context import Context
from services.registers.core.figures.domain.office_rows import (
    current_recognition,
    list_recognitions,
)
from services.registers.records.venues import domain
from shared.cases import CaseChange, Record
from shared.storage.mongo import Document
from shared.time.periods import first_day, last_day


def update_dates(change: CaseChange) -> None:
    record = change.record
    opened_on = record.get("opened_on") or ""
    if "since" not in record or opened_on != (change.before.get("opened_on") or ""):
        _date_opening(record, opened_on, change.today)
    _date_recognition(change)
    _date_keeper(change)


def propose_closing(_venue: Record, context: Context) -> Record:
    return {"day": context.today.isoformat()}


def date_closing(change: CaseChange) -> None:
    """Close the venue. A reopening on that day or later was only for a correction, and lapses."""
    record = change.record
    day = change.values["day"]
    _check_day(day, str(first_day(record.get("since_period") or "1949")), change)
    gaps = record.get("gaps", ())
    record["left_on"] = min([day, *(gap["day"] for gap in gaps if gap["until"] >= day)])
    if gaps:
        record["gaps"] = [gap for gap in gaps if gap["until"] < day]


def is_after_opening(venue: Record, activity: Record) -> bool:
    """Check that an activity can have been held once the venue was open. Both may be a year."""
    opened_on = venue.get("opened_on")
    return not opened_on or first_day(opened_on) <= last_day(activity["day"])


def is_before_closing(venue: Record, activity: Record) -> bool:
    """Check that an activity was held no later than the day on which the venue closed."""
    return bool(venue["status"] != "done" or activity["day"] <= venue["done"]["day"])


def propose_reopening(venue: Record, context: Context) -> Record:
    return {"day": context.today.isoformat()} if venue["status"] == "done" else {}


def date_reopening(change: CaseChange) -> None:
    """Keep the time for which the venue was out of use."""
    record = change.record
    if left_on := record.pop("left_on", None):
        day = change.values["day"]
        _check_day(day, left_on, change)
        if day > left_on:
            record["gaps"] = [*record.get("gaps", ()), {"day": left_on, "until": day}]


def status_on(venue: Record, day: str) -> str:
    """Return whether the venue was in use ("open") at the end of a day, or not ("done")."""
    is_in_gap = any(gap["day"] <= day < gap["until"] for gap in venue.get("gaps", ()))
    return "done" if is_in_gap or venue.get("left_on", "9999") <= day else "open"


def level_on(venue: Record, day: str) -> Record:
    """Return the ``level`` that the venue had at the end of a day, and its validity (``until``)."""
    for recognition in list_recognitions(venue):
        if recognition.since <= day < (recognition.replaced_on or "9999"):
            return {"level": recognition.level, "until": recognition.valid_until}
    return {"level": None, "until": None}


def _check_day(day: str, earliest: str, change: CaseChange) -> None:
    if not earliest <= day <= change.today.isoformat():
        raise domain.DayOutOfRange(field="day", first=earliest)


def _date_keeper(change: CaseChange) -> None:
    """Drop the former person's date from a new person in charge, who then counts from today."""
    record = change.record
    before = change.before
    stated = record.get("keeper_since")
    if stated and stated != before.get("keeper_since"):
        _day_counted(stated, change.today, "keeper_since")
    elif stated and record["keeper_id"] != before.get("keeper_id"):
        record["keeper_since"] = None


def _date_recognition(change: CaseChange) -> None:
    """Count a model venue from the stated date, or else from when it got its level.

    A venue that is registered with a level has had it since its opening. Without either date, it
    is a new model in no period.
    """
    record = change.record
    before = change.before
    stated = record.get("model_on") or ""
    is_restated = stated != (before.get("model_on") or "")
    if change.changed_on and record["level"] != before["level"] and not (is_restated and stated):
        record["model_on"] = stated = change.changed_on
        is_restated = True
    if record["level"] == record.get("model_of") and not is_restated:
        return
    is_new_level = bool(before) and record["level"] != before["level"]
    if is_new_level and (before["level"] or before.get("former_levels")):
        former = current_recognition(before)._asdict()
        record["former_levels"] = [*before.get("former_levels", ()), former]
    record |= {"model_of": record["level"], "model_since": change.today.isoformat()}
    if is_new_level and not (is_restated and stated):
        # The level has changed today, and any stated date was that of the former level.
        record["model_on"] = None
        record.pop("model_since_period", None)
        return
    record["model_since_period"] = stated = stated or record.get("opened_on") or ""
    if stated:
        record["model_since"] = _day_counted(stated, change.today, "model_on")


def _date_opening(record: Document, opened_on: str, today: date) -> None:
    """Count a venue from its stated opening. Without one, it exists but is new in no period."""
    record.setdefault("since", today.isoformat())
    record["since_period"] = opened_on
    if opened_on:
        record["since"] = _day_counted(opened_on, today, "opened_on")


def _day_counted(period: str, today: date, field: str) -> str:
    """Return the last past day of a stated day, month or year. Raises OpeningOutOfRange."""
    if not date(1949, 1, 1) <= first_day(period) <= today:
        raise domain.OpeningOutOfRange(field=field)
    return min(last_day(period), today).isoformat()
