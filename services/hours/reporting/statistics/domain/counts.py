"""Work out what ledger entries (journals) add to the running totals that statistics read.

The totals are series (shared/office/overview/series.py). Minutes can simply be added to them, but a
volunteer who serves twice is still one volunteer. So journals are first summed by *subject*: one
year of a volunteer, an activity or an organisation, such as "2026|volunteer|<id>". These sums are
the *running counts*.

A subject holds net amounts by location (the year and the host's path, "2026/county/town/") and by
*entry*, a key of the form "name|slot|thing". The slot is a month ("00" for none) and, except for
imported hours, the activity kind in hexadecimal. An entry without a thing is summed. One with a
thing counts once in each series in which its net amount is positive.

For example, a credit of 120 minutes in March adds, among others:

- 120 to the organisation's "minutes|03:e78eaf|";
- 1 to the volunteer's "volunteers|00|self", which counts her once however high it gets;
- 1 to her "attendances|03:e78eaf|<shift id>:<day>", which counts the shift once.

A volunteer also has "dated|measure|when" entries, from which her hours in any period are summed.
They are in no series. ``when`` is a journal's ``day`` (the shift's start in minutes since 1970), or
"<date>:<minute of the import>".

The series also count the volunteers who served in each month. Subjects do not store that, because
it follows from a volunteer's attendances and imported hours.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from services.hours.core.ledger.domain.imported import IMPORTED_KINDS, imported_attendances
from services.hours.core.ledger.domain.stints import BACK_ENTRY
from services.hours.core.ledger.domain.times import to_epoch_minute
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.office.overview.series import Locate, Series, Tally, Target, targets_of

JOURNAL_FIELDS = (
    *("kind", "lines", "void", "checked_in_by", "volunteer_id", "organisation_id"),
    *("organisation_path", "activity_id", "activity_kind", "shift_id", "day"),
    *("date", "supplementary", "imported_at"),
)
DATED = "dated"
MONTH_VOLUNTEERS = "month_volunteers"
_NO_MONTH = "00"
_IMPORTED = f"{DATED}|imported_minutes|"

CountedJournal = Mapping[str, Any]
"""The JOURNAL_FIELDS of an attendance's or an import's journal."""
Amounts = dict[str, dict[str, int]]
"""A subject's amounts other than 0, by location and entry."""
Subjects = dict[str, Amounts]


class YearCounts(NamedTuple):
    """A series' counts by name. The month of hours imported with only a year is ""."""

    total: Counter[str]
    by_month: dict[str, Counter[str]]
    by_kind: dict[str, Counter[str]]


def host_of(location: str) -> str:
    """Return the organisation of a location: "b" for "2026/a/b/"."""
    return location.rsplit("/", 2)[1]


def read_counts(series: Series) -> YearCounts:
    total = Counter[str]()
    months, kinds = (defaultdict[str, Counter[str]](Counter) for _ in range(2))
    for name, slots in series.counts.items():
        for slot, amount in slots.items():
            month, has_kind, kind = slot.partition(":")
            total[name] += amount
            months[month.replace(_NO_MONTH, "")][name] += amount
            if has_kind:
                kinds[bytes.fromhex(kind).decode()][name] += amount
    return YearCounts(total, _with_journals(months), _with_journals(kinds))


def _with_journals(groups: Mapping[str, Counter[str]]) -> dict[str, Counter[str]]:
    """Sort the groups, and drop those that have no journals, such as a slot of head counts only."""
    return {key: groups[key] for key in sorted(groups) if groups[key]["journals"]}


def count_journals(journals: Iterable[CountedJournal], locate: Locate) -> Subjects:
    """Sum the journals by subject, in the year and month of the account that issued them."""
    subjects: Subjects = {}
    for journal in journals:
        # The second line's account is "issued:<organisation id>:2026-03".
        year, _, month = journal["lines"][1]["account"].rpartition(":")[2].partition("-")
        if year.isdigit():  # an import may be undated
            location = locate(year + journal["organisation_path"])
            for subject, entry, amount in _list_entries(journal, month or _NO_MONTH):
                if amount:
                    _add(subjects.setdefault(f"{year}|{subject}", {}), location, entry, amount)
    return {key: amounts for key, amounts in subjects.items() if amounts}


def _list_entries(journal: CountedJournal, month: str) -> Iterator[tuple[str, str, int]]:
    """Yield (subject without its year, entry, amount) for all that a journal adds.

    The first line has the volunteer's minutes, which are negative in a reversal. A ``void`` journal
    is for an attendance that was struck out. Visits to families share one placeholder activity id,
    and count as no activity.
    """
    minutes = journal["lines"][0]["minutes"]
    is_imported = journal["kind"] in IMPORTED_KINDS
    kind = "" if is_imported else ":" + journal["activity_kind"].encode().hex()
    issuer = f"organisation|{journal['organisation_id']}"
    slot = month + kind
    volunteer = f"volunteer|{journal['volunteer_id']}"
    served = f"volunteers|{_NO_MONTH}|self"
    yield issuer, f"journals|{slot}|", 1
    yield issuer, f"minutes|{slot}|", minutes
    if is_imported:
        yield issuer, f"imported_minutes|{slot}|", minutes
        yield issuer, f"attendances|{slot}|", imported_attendances(journal)
        # The sign of the minutes: 1, 0 or -1.
        yield volunteer, served, (minutes > 0) - (minutes < 0)
        when = f"{journal['date']}:{to_epoch_minute(journal['imported_at'])}"
        yield volunteer, f"{DATED}|imported_minutes|{when}", minutes
        yield volunteer, f"{DATED}|imported_attendances|{when}", imported_attendances(journal)
        return
    yield volunteer, f"{DATED}|minutes|{journal['day']}", minutes
    if journal["checked_in_by"] == BACK_ENTRY:
        yield issuer, f"back_minutes|{slot}|", minutes
        yield volunteer, f"{DATED}|back_minutes|{journal['day']}", minutes
    if journal["activity_id"] != VISIT_ACTIVITY_ID:
        # This entry has a thing, so the activity counts once while its net minutes are positive.
        yield f"activity|{journal['activity_id']}", f"activities|{_NO_MONTH}{kind}|self", minutes
    if not journal["void"]:
        sign = 1 if journal["kind"] == "credit" else -1
        yield volunteer, served, sign
        yield volunteer, f"attendances|{slot}|{journal['shift_id']}:{journal['day']}", sign


def combine(parts: Iterable[tuple[str, Mapping[str, int]]]) -> Amounts:
    """Add up entries by location."""
    amounts: Amounts = {}
    for location, entries in parts:
        for entry, amount in entries.items():
            _add(amounts, location, entry, amount)
    return amounts


def _add(amounts: Amounts, location: str, entry: str, amount: int) -> None:
    entries = amounts.setdefault(location, {})
    if total := entries.pop(entry, 0) + amount:
        entries[entry] = total
    elif not entries:
        del amounts[location]


def tally_changes(changes: Iterable[tuple[Amounts, Amounts]]) -> Tally:
    """Return what the series gain when subjects go from their old to their new amounts.

    The result is keyed by (target, name, slot). A target is a series' id with "subtree" or "own".
    A location counts in the subtree of every organisation on its path, and in the host's own share.
    """
    tally = Tally()
    # Sum by (location, name, slot) first, so that each sum is spread over its targets only once.
    local = Counter[tuple[str, str, str]]()
    for old, new in changes:
        for sign, entry, locations in _list_differences(old, new):
            name, slot, thing = entry.split("|", 2)
            # A volunteer who served in two towns counts in each, but only once in their county.
            if thing and len(locations) > 1:
                for target in _positive_targets(locations):
                    tally[target, name, slot] += sign
            else:
                for location, amount in locations.items():
                    local[location, name, slot] += sign * (amount > 0 if thing else amount)
    for (location, name, slot), amount in local.items():
        for target in targets_of(location):
            tally[target, name, slot] += amount
    return tally


def _list_differences(old: Amounts, new: Amounts) -> Iterator[tuple[int, str, dict[str, int]]]:
    """Yield each changed entry's amounts by location, as they were (-1) and as they are (1)."""
    were = _by_entry(old)
    are = _by_entry(new)
    for sign, own, other in ((-1, were, are), (1, are, were)):
        yield from (
            (sign, key, locations) for key, locations in own.items() if locations != other.get(key)
        )


def _by_entry(amounts: Amounts) -> dict[str, dict[str, int]]:
    locations: dict[str, dict[str, int]] = {}
    for location, entries in amounts.items():
        for entry, amount in entries.items():
            if not entry.startswith(DATED):
                locations.setdefault(entry, {})[location] = amount
            if month := _find_served_month(entry):
                served = locations.setdefault(f"{MONTH_VOLUNTEERS}|{month}|self", {})
                served[location] = served.get(location, 0) + amount
    return locations


def _find_served_month(entry: str) -> str:
    """Return the month in which an entry shows that a volunteer served, or "".

    >>> _find_served_month("attendances|03:e78eaf|shift:29541660")
    '03'
    >>> _find_served_month("dated|imported_minutes|2026-05:29700000")
    '05'
    >>> _find_served_month("dated|imported_minutes|2026:29700000")
    ''
    """
    if entry.startswith(_IMPORTED):
        dated = entry.removeprefix(_IMPORTED).partition(":")[0]
        return dated[5:7]
    # An organisation's attendances have no thing, and so end with the separator.
    if entry.startswith("attendances|") and not entry.endswith("|"):
        return entry.removeprefix("attendances|")[:2]
    return ""


def _positive_targets(locations: Mapping[str, int]) -> Iterable[Target]:
    net = Counter[Target]()
    for location, amount in locations.items():
        for target in targets_of(location):
            net[target] += amount
    # Unary plus keeps only the positive counts.
    return +net
