"""Fact rows for expenses, venues, visits, pairings, gifts, awards, organisations and teams.

A model venue is one officially recognised as exemplary. It has two rows: one of its type, and one
of the kind "<type>_model".

A gift's cash is in its "gift" row and the value of its goods in a "goods" row, so the two are never
added up. ``who`` is a random id of the recipient.

The row of an organisation or a team counts from its founding date until its closing date.
"""

from collections.abc import Mapping
from datetime import tzinfo
from typing import Any, NamedTuple

from services.registers.core.figures.domain.indicators import PARCEL
from services.registers.core.figures.domain.rows import Line, counted_day, day_of
from shared.contracts.event import Event
from shared.ids import id_from
from shared.refusal import Invalid
from shared.time.periods import last_day

Lines = dict[str, Line | None]
"""Fact rows by id; None deletes the row."""

CARE_ROW_TYPES = ("visit", "gift", "goods", "pairing")


class NoMoney(Invalid):
    zh = "金额最少0.01元，最多两位小数，例如 128.50。"
    en = "Enter at least 0.01 yuan, with up to two decimal places, like 128.50."


def yuan_to_fen(yuan: float) -> int:
    """Convert yuan to fen (0.01 yuan). Raises NoMoney."""
    fen = round(yuan * 100)
    if fen < 1 or round(yuan, 6) != fen / 100:
        raise NoMoney(field="yuan")
    return fen


def expense_rows(record: Mapping[str, Any]) -> Lines:
    """Build an expense's row, or delete it once voided."""
    if record["status"] == "void":
        return {record["_id"]: None}
    line = _base_row(record, "spent", "", record["day"])
    return {
        record["_id"]: {**line, "ids": [record["project_id"]], "fen": yuan_to_fen(record["yuan"])}
    }


def venue_rows(record: Mapping[str, Any]) -> Lines:
    """Build a venue's row, plus one for each level at which it is or was a model venue."""
    key = record["_id"]
    # ``type_id`` names an office's own type of venue, and ``type`` a built-in one.
    kind = record.get("type_id") or record["type"]
    closures = {"gaps": record["gaps"]} if record.get("gaps") else {}
    closures |= {"until": record["left_on"]} if record.get("left_on") else {}
    venue_row = _base_row(record, "place", kind, record["since"]) | closures
    rows: Lines = {key: venue_row | _stated(record.get("since_period"))}
    recognitions = list_recognitions(record)
    row_ids = [f"{key}-model-{index}" for index in range(len(recognitions) - 1)]
    for row_id, recognition in zip([*row_ids, f"{key}-model"], recognitions, strict=True):
        rows[row_id] = None
        if recognition.counts:
            model = _base_row(record, "place", f"{kind}_model", recognition.since) | closures
            model |= {"_id": row_id, "level": recognition.level, **_stated(recognition.stated)}
            ends = (record.get("left_on"), recognition.valid_until, recognition.replaced_on)
            rows[row_id] = model | ({"until": min(filter(None, ends))} if any(ends) else {})
    return dict.fromkeys(rows) if record.get("status") == "void" else rows


class Recognition(NamedTuple):
    """A venue's level from one day on. ``level`` is None for a time without one."""

    level: str | None
    since: str
    stated: str | None
    """The day, month or year as it was given."""
    valid_until: str | None
    replaced_on: str | None = None

    @property
    def counts(self) -> bool:
        """False also if a later level is dated no later, and so corrects this one."""
        return bool(self.level) and self.since < (self.replaced_on or "9999")


def current_recognition(venue: Mapping[str, Any]) -> Recognition:
    since = venue.get("model_since", venue["since"])
    return Recognition(venue["level"], since, venue.get("model_since_period"), venue.get("until"))


def list_recognitions(venue: Mapping[str, Any]) -> list[Recognition]:
    """List a venue's former levels in the order of entry, and then its present one."""
    levels = [Recognition(**former) for former in venue.get("former_levels", ())]
    levels.append(current_recognition(venue))
    return [
        level._replace(replaced_on=min((row.since for row in levels[index:]), default=None))
        for index, level in enumerate(levels, 1)
    ]


def _stated(period: str | None) -> Line:
    """Return the key for the founding date as given. "" means unknown; None gives no key."""
    return {} if period is None else {"stated": period}


def _base_row(record: Mapping[str, Any], what: str, kind: str, day: str) -> Line:
    path = record["organisation_path"]
    return {"_id": record["_id"], "what": what, "kind": kind, "day": day, "path": path, "ids": []}


def visit_rows(visit: Mapping[str, Any]) -> Lines:
    """Count a visit in person, unless it is void."""
    is_counted = visit["status"] != "void" and visit.get("outcome") == "seen"
    return {visit["_id"]: _row(visit, "visit") | household_of(visit) if is_counted else None}


def pairing_rows(pairing: Mapping[str, Any], zone: tzinfo) -> Lines:
    """Count a pairing from its start, or else the day on which it was recorded, until it ends."""
    day = pairing.get("started_on") or pairing["at"].astimezone(zone).date().isoformat()
    row = _base_row(pairing, "pairing", "", day) | household_of(pairing)
    closed_on = pairing.get("closed_on")
    return {pairing["_id"]: {**row, "until": closed_on} if closed_on else row}


def household_of(record: Mapping[str, Any]) -> Line:
    """Return the ``who`` that counts a family once. A visit to a whole village has none."""
    family_id = record.get("family_id")
    return {"who": id_from("household", family_id)} if family_id else {}


def gift_rows(gift: Mapping[str, Any]) -> Lines:
    """Count a gift once it has been handed over."""
    key = gift["_id"]
    goods_key = f"{gift['_id']}-goods"
    rows: Lines = {key: None, goods_key: None}
    if gift["status"] != "given":
        return rows
    rows[key] = _row(gift, "gift") | {"who": gift["recipient_id"], "fen": gift["cash"] or 0}
    if gift["goods_value"] or gift["kind"] == "parcel":
        goods = {PARCEL: gift["quantity"]} if gift["kind"] == "parcel" else {}
        value = {"_id": goods_key, "fen": gift["goods_value"] or 0, "goods": goods}
        rows[goods_key] = _row(gift, "goods") | value
    return rows


def _row(record: Mapping[str, Any], what: str) -> Line:
    """Build a row whose ``kind`` is "child" for a visited family with children, or a child's gift.

    Both records store that as ``has_children``.
    """
    return {
        "_id": record["_id"],
        "what": what,
        "kind": "child" if record["has_children"] else "adult",
        "day": record["day"],
        "path": record["organisation_path"],
        "ids": [],
    }


def award_rows(nomination: Mapping[str, Any]) -> Lines:
    """Build a winner's row, or delete it once revoked."""
    key = f"{nomination['_id']}-award"  # the plain id is that of the volunteer's honour row
    if nomination["status"] != "awarded":
        return {key: None}
    row = {
        "_id": key,
        "what": "award",
        "kind": nomination["nominee_type"],
        "day": counted_day(nomination["awarded_on"], nomination.get("for_year")),
        "path": nomination["organisation_path"],
        "ids": [],
        "people": 1,
        "level": nomination["level"],
    }
    return {key: row | ({"until": nomination["until"]} if nomination["until"] else {})}


def apply_unit_change(line: Line | None, event: Event, what: str, zone: tzinfo) -> Line:
    """Apply ``organisation_changed`` or ``team_changed`` to the row.

    ``history`` holds each revision's date, status and leaders, so that edits leave the past. A
    team's row stays with the organisation that founded it, whose figures follow any merger.
    """
    data = event["data"]
    history = line["history"] if line else {}
    # Events can arrive in any order. The lowest revision gives the path.
    is_oldest = all(data["revision"] < int(revision) for revision in history)
    state = {"day": day_of(event["time"], zone), "active": data["status"] == "active"}
    state |= {"leader_ids": data["leader_ids"]} if "leader_ids" in data else {}
    history = {**history, str(data["revision"]): state | _stated(data.get("founded_on"))}
    states = [history[revision] for revision in sorted(history, key=int)]
    path = data.get("path") or data["organisation_path"]
    stated = states[-1].get("stated")
    entered = min(state["day"] for state in states)
    return {
        "what": what,
        "kind": data.get("level", ""),
        # A unit founded in "2019" counts from that year's end, or from its entry if earlier.
        "day": min(entered, last_day(stated).isoformat()) if stated else entered,
        **_stated(stated),
        "ids": [],
        "path": line["path"] if line and not is_oldest else path,
        "history": history,
        **_closures(states),
    }


def date_by_members(line: Line, first_day: str) -> Line:
    """Let an undated team exist from its first member's start, if that is in an earlier year.

    A start in the year of the team's entry says nothing, because it is by default 1 January.
    """
    entered = min(state["day"] for state in line["history"].values())
    is_earlier = first_day and first_day[:4] < entered[:4]
    return {**line, "day": first_day if is_earlier else entered}


def leaders_on(history: Mapping[str, Line], day: str) -> list[str]:
    """Return a team's leaders at the end of a day or, if it was entered later, its first ones."""
    states = [history[key] for key in sorted(history, key=int) if "leader_ids" in history[key]]
    if earlier := [state for state in states if state["day"] <= day]:
        return list(earlier[-1]["leader_ids"])
    return next((state["leader_ids"] for state in states if state["leader_ids"]), [])


def _closures(states: list[Line]) -> Line:
    """Return the row's ``until`` and ``gaps``, where they apply.

    ``until`` is the day of a closure that still lasts. Reopening turns it into one of the ``gaps``.
    """
    fields: Line = {}
    for state in states:
        if not state["active"]:
            fields.setdefault("until", state["day"])
        elif "until" in fields:
            gap = {"day": fields.pop("until"), "until": state["day"]}
            fields.setdefault("gaps", []).append(gap)
    return fields
