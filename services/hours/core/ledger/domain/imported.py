"""Ledger entries (journals) for past hours that were imported from a spreadsheet.

They count towards a volunteer's minutes and star rating, and a row with a full date also as an
attendance (人次). They have no check-in, so no daily limit or objection period applies. Each
imported row has a chain of journals numbered from 0: credit, reversal, credit… A *timed* row has
``windows``, and counts only the minutes that nothing else has; see imported_overlaps.py.
imported_days.py counts the rows that have only a day.

A journal has two ``lines`` that sum to 0: first the volunteer's account, then the organisation's.
"""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from datetime import UTC, date, datetime, timedelta, tzinfo
from typing import Any, Final, Literal, NotRequired, TypedDict

from services.hours.core.ledger.domain.journal_types import JournalLine, Window
from services.hours.core.ledger.domain.journals import journal_id, volunteer_account
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.domain.witnesses import ApprovedRecord, Approver
from shared.hour_counting import is_full_date, is_imported_attendance
from shared.language.stored_texts import MERGED, RELEASED, UNMERGED
from shared.time.periods import first_day, last_day

IMPORT: Final = "import"
IMPORT_REVERSAL: Final = "import_reversal"
IMPORTED_KINDS: tuple[str, ...] = (IMPORT, IMPORT_REVERSAL)
IMPORTED_VOLUME = 0
"""Places these journals in the ledger's index, apart from every month of check-ins."""


class Answer(TypedDict):
    """Whether a row with only a day repeats her service in one shift.

    It names the shift, because a correction may replace an attendance with another.
    """

    shift_id: str
    is_same: bool
    windows: list[Window]  # her times in the shift when it was given
    is_from_upload: bool  # the upload asked, and not an anomaly


class ImportedJournal(TypedDict):
    """An immutable credit of imported hours, or its reversal."""

    _id: str
    kind: Literal["import", "import_reversal"]
    volume: int
    volunteer_id: str
    import_id: str
    key: str  # the row's fingerprint, which does not depend on the person or the file
    organisation_id: str
    organisation_path: str
    date: str | None  # "2019-03-05", "2019-03" or "2019"
    title: str | None
    source: str
    honorary: bool  # listed as 荣誉时数 in the source
    submitted_by: str
    approved_by: str
    imported_at: datetime
    row_minutes: int  # as approved; ``overlap`` is not credited, and a merge may credit 0 instead
    lines: list[JournalLine]
    at: datetime
    windows: NotRequired[list[Window]]  # the times of day, in order
    check_in_at: NotRequired[datetime]  # the start of ``windows``
    overlap: NotRequired[int]  # the part of ``row_minutes`` that an attendance or another row has
    held: NotRequired[int]  # the part of ``overlap`` that waits for an answer
    answers: NotRequired[list[Answer]]  # the office's, for a row with only a day
    supplementary: NotRequired[bool]  # it adds minutes to another entry's attendance
    decided_alone: NotRequired[bool]  # the approver was entitled to approve their own rows
    earning_id: NotRequired[str]  # if it earns time credits: the credit that they were paid for
    reverses: NotRequired[str]
    reason: NotRequired[str]
    merged_from: NotRequired[str]  # the record that the row was imported for
    merged_ids: NotRequired[list[str]]  # in a merge: the records whose certificates stay valid


def build_import(
    entry_id: str, decision: Mapping[str, Any], row: Mapping[str, Any], at: datetime, zone: tzinfo
) -> ImportedJournal:
    """Build the credit for one row of an ``earlier_hours_decided`` event."""
    # The account ends in "2019-03", "2019" or "undated", which also has seven characters.
    issuer = f"issued:{decision['organisation_id']}:{(row['date'] or 'undated')[:7]}"
    credit: ImportedJournal = {
        "_id": journal_id(entry_id, 0),
        "kind": IMPORT,
        "volume": IMPORTED_VOLUME,
        "volunteer_id": decision["volunteer_id"],
        "import_id": decision["import_id"],
        "key": row["key"],
        "organisation_id": decision["organisation_id"],
        "organisation_path": decision["organisation_path"],
        "date": row["date"],
        "title": row["title"],
        "source": row["source"],
        "honorary": row["honorary"],
        "submitted_by": decision["submitted_by"],
        "approved_by": decision["approved_by"],
        "imported_at": at,
        "row_minutes": row["minutes"],
        "lines": [
            {"account": volunteer_account(decision["volunteer_id"]), "minutes": row["minutes"]},
            {"account": issuer, "minutes": -row["minutes"]},
        ],
        "at": at,
    }
    if decision.get("time_credits") and not row["honorary"]:
        credit["earning_id"] = credit["_id"]
    if decision.get("decided_alone"):
        credit["decided_alone"] = True
    if "spans" not in row:
        return credit
    midnight = datetime.fromisoformat(row["date"]).replace(tzinfo=zone)

    def locate(minute: int) -> datetime:
        return (midnight + timedelta(minutes=minute)).astimezone(UTC)

    windows = [Window(start=locate(start), end=locate(end)) for start, end in row["spans"]]
    return with_windows(credit, windows)


def with_windows(credit: ImportedJournal, windows: Iterable[Window]) -> ImportedJournal:
    ordered = sorted(windows, key=lambda window: window["start"])
    return {**credit, "windows": ordered, "check_in_at": ordered[0]["start"]}


def with_answers(credit: ImportedJournal, answers: Iterable[Answer]) -> ImportedJournal:
    """Return an unwritten credit with these answers, in place of any about the same shifts."""
    by_shift = {answer["shift_id"]: answer for answer in (*credit.get("answers", ()), *answers)}
    return {**credit, "answers": [*by_shift.values()]} if by_shift else credit


def is_timed(row: ImportedJournal) -> bool:
    """Return whether the row's file stated its times."""
    return "windows" in row


def may_share_day(row: ImportedJournal) -> bool:
    """Return whether the row has only a day, and may be that day's recorded service."""
    return not (row["honorary"] or is_timed(row)) and is_full_date(row["date"])


def may_repeat_attendance(row: ImportedJournal) -> bool:
    """Return whether the office must be asked about the row beside a new attendance of its day."""
    return may_share_day(row) and bool(imported_minutes(row) or held_minutes(row))


def held_minutes(row: ImportedJournal) -> int:
    """Return the overlap that waits for the office's answer."""
    return row.get("held", 0)


def with_overlap(credit: ImportedJournal, overlap: int, held: int = 0) -> ImportedJournal:
    """Return an unwritten credit for a row's minutes less ``overlap``.

    If other service has half of them or more, the row is that service, and no further attendance.
    """
    minutes = credit["row_minutes"] - overlap
    volunteer, issuer = credit["lines"]
    reduced = credit.copy()
    reduced["lines"] = [{**volunteer, "minutes": minutes}, {**issuer, "minutes": -minutes}]
    reduced.pop("overlap", None)
    reduced.pop("held", None)
    reduced.pop("supplementary", None)
    if held:
        reduced["held"] = held
    if overlap:
        reduced["overlap"] = overlap
        if overlap >= minutes:
            reduced["supplementary"] = True
        if "earning_id" in credit:  # time credits for other minutes do not carry over
            reduced["earning_id"] = credit["_id"]
    return reduced


def build_successor(credit: ImportedJournal, reversal: ImportedJournal) -> ImportedJournal:
    """Build the credit that follows a reversal, so far with the same minutes."""
    return {**credit, "_id": _next_id(reversal), "reason": reversal["reason"], "at": reversal["at"]}


def find_supplementary_keys(rows: Sequence[Mapping[str, Any]]) -> set[str]:
    """Return the keys of the honorary rows that share a day and an activity with an ordinary one.

    ``rows`` are one volunteer's in one import. A line with 2 信用时数 and 1 荣誉时数 gives two
    rows, but the volunteer attended once.
    """
    dated = [row for row in rows if is_full_date(row["date"])]
    ordinary = {(row["date"], row["title"]) for row in dated if not row["honorary"]}
    honorary = (row for row in dated if row["honorary"])
    return {row["key"] for row in honorary if (row["date"], row["title"]) in ordinary}


def build_import_reversal(credit: ImportedJournal, reason: str, at: datetime) -> ImportedJournal:
    reversal: ImportedJournal = {
        **credit,
        "_id": _next_id(credit),
        "kind": IMPORT_REVERSAL,
        "lines": [{**line, "minutes": -line["minutes"]} for line in credit["lines"]],
        "reverses": credit["_id"],
        "reason": reason,
        "at": at,
    }
    # If a merge wrote the credit, its ``merged_ids`` would keep certificates valid despite this
    # reversal.
    reversal.pop("merged_ids", None)
    return reversal


def import_record(credit: ImportedJournal) -> ApprovedRecord:
    return ApprovedRecord(origin_of(credit), credit["import_id"])


def import_approvers(rows: Iterable[ImportedJournal]) -> dict[ApprovedRecord, Approver]:
    """Return who approved each volunteer's rows in each import."""
    return {
        import_record(credit): Approver(credit["approved_by"], credit.get("decided_alone", False))
        for credit in rows
    }


def journals_for_import_moves(
    active: Iterable[ImportedJournal],
    chains: Mapping[str, Sequence[str]],
    own_approvals: Container[ApprovedRecord],
    at: datetime,
) -> Iterator[ImportedJournal]:
    """Yield the reversals and new credits that move hours between merged volunteer profiles.

    A row's origin is the profile that it was imported for. ``chains`` maps each origin to the
    profiles that it is merged into, of which the last is the holder: {"a": ["b", "c"]} moves a's
    hours to c, and {"a": []} moves them back.

    A row counts 0 minutes if the holder already has the same row, or if it is in ``own_approvals``
    because only she approved it. Two timed rows are compared by their times instead, for which the
    caller recounts the overlaps.
    """
    # The holder, the fingerprint and whether it is timed, of each row that already counts.
    held: set[tuple[str, str, bool]] = set()
    # Shortest chain first, so that of two equal rows the holder's own keeps its minutes.
    for credit in sorted(active, key=lambda row: (len(chains[origin_of(row)]), row["_id"])):
        origin = origin_of(credit)
        ids = [origin, *chains[origin]]
        holder = ids[-1]
        is_own = import_record(credit) in own_approvals
        has_times = is_timed(credit)
        equals = {(holder, credit["key"], False), (holder, credit["key"], not has_times)}
        is_duplicate = holder != origin and not held.isdisjoint(equals)
        minutes = 0 if is_own or is_duplicate else credit["row_minutes"]
        if minutes:
            held.add((holder, credit["key"], has_times))
        if (holder, minutes) == (credit["volunteer_id"], claimed_minutes(credit)):
            continue
        if minutes and holder == credit["volunteer_id"]:
            reason = RELEASED
        elif is_own or holder != origin:
            reason = MERGED
        else:
            reason = UNMERGED
        reversal = build_import_reversal(credit, reason, at)
        # An empty list invalidates every certificate that has these self-approved hours.
        yield {**reversal, "merged_ids": [] if is_own else ids}
        moved: ImportedJournal = {
            **build_successor(credit, reversal),
            "volunteer_id": holder,
            "merged_from": origin,
            "merged_ids": ids,
            "lines": [
                {"account": volunteer_account(holder), "minutes": minutes},
                {**credit["lines"][1], "minutes": -minutes},
            ],
        }
        if moved.pop("overlap", None):
            moved.pop("held", None)
            moved.pop("supplementary", None)
        # Time credits carry over with unchanged minutes. Otherwise they are earned afresh.
        if "earning_id" in credit and minutes != imported_minutes(credit):
            moved["earning_id"] = moved["_id"]
        yield moved


def imported_minutes(journal: ImportedJournal) -> int:
    """Return the minutes added to the volunteer's hours; negative for a reversal."""
    return journal["lines"][0]["minutes"]


def claimed_minutes(credit: ImportedJournal) -> int:
    """Return the minutes that a row counts if nothing overlaps it: 0 if a merge withholds it."""
    return imported_minutes(credit) + credit.get("overlap", 0)


def entry_id_of_journal(journal: ImportedJournal) -> str:
    return journal["_id"].rpartition("-")[0]


def imported_attendances(journal: Mapping[str, Any]) -> int:
    """Return the attendances that an import's journal adds: 1, -1 for a reversal, or 0.

    A row that is credited with 0 minutes adds none, and so its reversal subtracts none.
    """
    minutes: int = journal["lines"][0]["minutes"]
    if not (minutes and is_imported_attendance(journal)):
        return 0
    return 1 if minutes > 0 else -1


def last_in_chains(journals: Iterable[ImportedJournal]) -> dict[str, ImportedJournal]:
    """Return the last journal of each row, by entry id."""
    ordered = sorted(journals, key=lambda journal: journal["_id"])
    return {entry_id_of_journal(journal): journal for journal in ordered}


def active_imports(journals: Iterable[ImportedJournal]) -> list[ImportedJournal]:
    """Return the unreversed credits by date, the undated first."""
    active = (last for last in last_in_chains(journals).values() if last["kind"] == IMPORT)
    return sorted(active, key=lambda credit: (credit["date"] or "", credit["_id"]))


def lies_within(period: str, first: date, last: date, imported_on: date) -> bool:
    """Return whether a day, month or year is inside the range, ignoring days after the import."""
    return first <= first_day(period) and min(last_day(period), imported_on) <= last


def _next_id(journal: ImportedJournal) -> str:
    entry_id, _, number = journal["_id"].rpartition("-")
    return journal_id(entry_id, int(number) + 1)
