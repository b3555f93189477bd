"""The receiver agrees: a platform that applies hand-overs and corrections has the ledger's hours.

The platform stores each file's rows, and applies a correction to the row that it describes. It must
then have the ledger's minutes and times for every person and shift, once. Whatever else the ledger
has must be new or waiting. features/handovers.py feeds the platform, and calls ``check``.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import last_journals
from services.hours.core.ledger.domain.times import to_local_time
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.json_types import JsonDict
from shared.spreadsheets import read_sheets
from tests.simulation.county import County
from tests.simulation.violations import Violation
from tests.support.moments import START

COLUMNS = ("number", "date", "start_time", "end_time", "minutes")
"""The contents of the template's columns."""


class Row(NamedTuple):
    """A person's time at one shift on one day. ``times`` is like "09:00-11:00", or "" for a visit.

    A row with all of a person's hours in one file has no shift, date or times.
    """

    volunteer_id: str
    minutes: int
    shift_id: str = ""
    date: str = ""
    times: str = ""

    @property
    def key(self) -> tuple[str, str, str]:
        return self.volunteer_id, self.shift_id, self.date

    def describe(self, county: County) -> str:
        return f"{county.label_of(self.volunteer_id)} {self.date} {self.times}: {self.minutes} min."


@dataclass
class Platform:
    """The other platform's rows from one template, by the hand-over that brought them."""

    row_unit: str
    rows: defaultdict[str, list[Row]] = field(default_factory=lambda: defaultdict(list))

    def list_rows(self) -> list[Row]:
        return [row for rows in self.rows.values() for row in rows]

    def take_file(self, county: County, handover_id: str, content: bytes) -> None:
        """Store a file's rows. A file names no shifts, so each is looked up in the ledger."""
        known = {row.key for row in self.list_rows()}
        # Of two visits that look alike, the one that the platform lacks is meant.
        ledger = sorted(_list_ledger_rows(county), key=lambda row: row.key in known)
        for line in read_sheets("", content)[0].lines[1:]:
            number, date, start, end, minutes = line.cells
            volunteer_id = county.db.hours["people"].find_one({"number": number})["_id"]
            row = Row(volunteer_id, int(minutes))
            if self.row_unit == "service":
                row = row._replace(date=date, times=f"{start}-{end}" if start else "")
                match = next((own for own in ledger if own._replace(shift_id="") == row), None)
                if match is None:
                    _report(county, "a file has only part of a person's shift", row)
                else:
                    ledger.remove(match)
                    row = match
                    if row.key in known:
                        _report(county, "a service goes out twice", row)
            self.rows[handover_id].append(row)

    def delete_file(self, handover_id: str) -> None:
        del self.rows[handover_id]

    def correct(self, county: County, correction: JsonDict) -> None:
        """Replace the row that a correction describes as ``before`` by its ``after``."""
        rows = self.rows[correction["handover_id"]]
        before = _read_credit(correction, "before")
        after = _read_credit(correction, "after")
        if self.row_unit == "person":
            rows.append(Row(before.volunteer_id, -before.minutes))
            rows.append(Row(after.volunteer_id, after.minutes))
            return
        if before.minutes:
            if before not in rows:
                _report(county, "a correction describes a row that the platform lacks", before)
                return
            rows.remove(before)
        if after.minutes:
            rows.append(after)


def check(
    county: County, platform: Platform, corrections: Sequence[JsonDict], pending: JsonDict
) -> Iterator[Violation]:
    """Apply the open corrections to a copy of the platform, and compare that with the ledger."""
    corrected = deepcopy(platform)
    for correction in corrections:
        corrected.correct(county, correction)
    ledger = _list_ledger_rows(county)
    if platform.row_unit == "service":
        for row in Counter(corrected.list_rows()) - Counter(ledger):
            yield _violation(county, "the platform keeps a row that the ledger lacks", row)
        known = {row.key for row in platform.list_rows()}
        for row in Counter(ledger) - Counter(corrected.list_rows()):
            if row.key in known:
                yield _violation(county, "a service that the platform has is new again", row)

    unreported: Counter[str] = Counter()
    for row in ledger:
        unreported[row.volunteer_id] += row.minutes
    for row in corrected.list_rows():
        unreported[row.volunteer_id] -= row.minutes
    for waiting in pending["waiting"]:
        unreported[waiting["volunteer_id"]] -= waiting["minutes"]
    people = {volunteer_id for volunteer_id, minutes in unreported.items() if minutes}
    if people != set(pending["volunteer_ids"]) or unreported.total() != pending["minutes"]:
        detail = f"{unreported.total()} minutes are unreported, and {pending['minutes']} are new."
        yield Violation("The receiver agrees", "minutes are lost or doubled", detail)


def _violation(county: County, kind: str, row: Row) -> Violation:
    return Violation("The receiver agrees", kind, row.describe(county))


def _report(county: County, kind: str, row: Row) -> None:
    county.report(_violation(county, kind, row))


def _read_credit(correction: JsonDict, side: str) -> Row:
    credit = correction[side]
    times = [credit[name] for name in ("check_in_at", "check_out_at") if name in credit]
    return Row(
        volunteer_id=credit["volunteer_id"],
        minutes=credit["minutes"],
        shift_id=correction["shift_id"],
        date=credit["date"],
        times=_format_times(*map(datetime.fromisoformat, times)),
    )


def _format_times(*moments: datetime) -> str:
    return "-".join(f"{moment.astimezone(START.tzinfo):%H:%M}" for moment in moments)


def _list_ledger_rows(county: County) -> list[Row]:
    journals = county.db.hours["journals"].find({"kind": {"$in": ["credit", "reversal"]}})
    groups = defaultdict(list)
    for last in last_journals(journals).values():
        if minutes_of(last) > 0:
            date = to_local_time(last["day"], START.tzinfo)[0].isoformat()
            groups[last["volunteer_id"], last["shift_id"], date].append(last)
    rows = []
    for (volunteer_id, shift_id, date), group in groups.items():
        start = min(credit["check_in_at"] for credit in group)
        end = max(credit["check_out_at"] for credit in group)
        times = "" if group[0]["activity_id"] == VISIT_ACTIVITY_ID else _format_times(start, end)
        rows.append(Row(volunteer_id, sum(map(minutes_of, group)), shift_id, date, times))
    return rows
