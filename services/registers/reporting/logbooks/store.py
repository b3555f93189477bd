"""Custom column layouts for registers, and the filters that select each register's cases.

layouts: _id = derived from organisation, register and name; organisation_id, register, name,
heads [{head: the custom heading, column: the register's column, or "" if none matches}]
"""

from collections.abc import Iterable, Sequence
from datetime import date, datetime, time, tzinfo

from pymongo import ASCENDING, IndexModel

from services.registers.core.figures.domain.figures import Period
from shared.ids import id_from
from shared.storage.mongo import Db, Document

COLLECTION = "layouts"
INDEXES = {COLLECTION: [IndexModel([("organisation_id", ASCENDING)], name="organisation")]}


class Layouts:
    """Custom layouts. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def list_for_organisations(self, organisation_ids: Iterable[str]) -> list[Document]:
        """List these organisations' layouts, sorted by name."""
        query = {"organisation_id": {"$in": [*organisation_ids]}}
        return list(self._rows.find(query).sort("name", ASCENDING))

    def available(self, path: str, register: str) -> list[Document]:
        """List a register's layouts that belong to the organisation at ``path`` or an ancestor."""
        layouts = self.list_for_organisations(path.strip("/").split("/"))
        return [layout for layout in layouts if layout["register"] == register]

    def get(self, key: str) -> Document | None:
        return self._rows.find_one({"_id": key})

    def save(
        self, organisation_id: str, register: str, name: str, heads: Sequence[Document]
    ) -> Document:
        """Save a layout, replacing any with the same name."""
        key = id_from("layout", organisation_id, register, name)
        layout: Document = {"_id": key, "organisation_id": organisation_id, "register": register}
        layout |= {"name": name, "heads": list(heads)}
        self._rows.replace_one({"_id": key}, layout, upsert=True)
        return layout

    def delete(self, key: str) -> None:
        """Delete a layout, if it exists."""
        self._rows.delete_one({"_id": key})


def not_void(organisation_ids: Iterable[str]) -> Document:
    return {**in_organisations(organisation_ids), "status": {"$ne": "void"}}


def dated_during(period: Period) -> Document:
    """Return the filter for the venues or projects whose own dates reach into the period."""
    # Projects have starts and ends, venues since and left_on. $not also matches a missing key.
    not_ended = {"$not": {"$lt": period.first}}
    return {
        "starts": {"$not": {"$gt": period.last}},
        "since": {"$not": {"$gt": period.last}},
        "left_on": not_ended,
        "$or": [{"done.day": {"$gte": period.first}}, {"done.day": None, "ends": not_ended}],
    }


def dated_outside(period: Period) -> Document:
    return {"$nor": [dated_during(period)]}


def dated_during_or_among(period: Period, case_ids: Iterable[str]) -> Document:
    return {"$or": [dated_during(period), with_ids(sorted(case_ids))]}


def in_organisations(organisation_ids: Iterable[str]) -> Document:
    return {"organisation_id": {"$in": [*organisation_ids]}}


def with_ids(case_ids: Iterable[str]) -> Document:
    return {"_id": {"$in": [*case_ids]}}


def _last_moment(period: Period, zone: tzinfo) -> datetime:
    return datetime.combine(date.fromisoformat(period.last), time.max, zone)


def _not_closed_before(period: Period) -> Document:
    return {"closed_on": {"$not": {"$lt": period.first}}}


def families_during(period: Period, zone: tzinfo, supported_ids: Iterable[str]) -> list[Document]:
    """Return the filters for the families on file in the period, or known as supported by then."""
    end = _last_moment(period, zone)
    entered_later = {**with_ids(supported_ids), "at": {"$gt": end}}
    on_file = {"at": {"$lte": end}}
    return [{**where, **_not_closed_before(period)} for where in (entered_later, on_file)]


def pairings_during(period: Period, zone: tzinfo) -> list[Document]:
    """Return the filters for the pairings of the period. An undated one counts from its entry."""
    undated = {"started_on": {"$in": [None, ""]}, "at": {"$lte": _last_moment(period, zone)}}
    dated = {"started_on": {"$gt": "", "$lte": period.last}}
    return [{**where, **_not_closed_before(period)} for where in (dated, undated)]


def entered_afterwards(field: str, period: Period, zone: tzinfo) -> Document:
    """Return the filter for what happened by the period's end, but was entered after it."""
    return {
        field: {"$gt": "", "$lte": period.last},
        "at": {"$gt": _last_moment(period, zone)},
        "status": {"$nin": ["void", "planned"]},
    }


def with_children() -> Document:
    return {"child_count": {"$gt": 0}}


def dated_within(period: Period) -> Document:
    """Return the filter for the visits or gifts that took place in the period."""
    days = {"$gte": period.first, "$lte": period.last}
    return {"day": days, "status": {"$nin": ["void", "planned"]}}


def not_handed_over() -> Document:
    """Return the filter for the gifts not yet handed over, whatever their date."""
    return {"status": "planned"}


def meetings_until(field: str, case_ids: Iterable[str], day: str) -> Document:
    """Return the filter for the visits in person of these families or pairings, up to a day."""
    met = {"outcome": "seen", "status": {"$ne": "void"}, "day": {"$lte": day}}
    return {field: {"$in": [*case_ids]}, **met}
