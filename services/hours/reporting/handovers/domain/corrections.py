"""Compare the rows that the other platform has with the ledger, by person, shift and day.

A hand-over stores a line for each attendance, and the lines of one person, shift and day are one
row. The platform knows only the row, so only rows are compared. For example:

- A volunteer serves an hour, takes a break and serves another. If the second hour is voided, her
  row changes from 120 to 60 minutes.
- Correcting a back-entry replaces its attendance with another. That changes her row too, and the
  other attendance is not new.

A coordinator enters a correction on the platform and then settles it, which appends the row's new
values to the ``settled`` of its lines.
"""

from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import datetime
from typing import Literal, NamedTuple, NotRequired, TypedDict

from services.hours.core.ledger.domain.times import to_epoch_minute
from services.hours.reporting.handovers.domain.services import RowKey, Service, row_key
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.ids import id_from


class Credit(TypedDict):
    """The values of a row whose change must be corrected on the other platform.

    A reversed row and a visit to a family have no times. A settled correction may lack them too,
    and its row's times are unknown until its next correction is settled.
    """

    volunteer_id: str
    date: str
    minutes: int  # 0 if it is reversed
    check_in_at: NotRequired[datetime]
    check_out_at: NotRequired[datetime]


class Line(Service):
    """A service as it was handed over."""

    _id: str
    template_id: str
    handover_id: str
    settled: list[Credit]  # its share of the row after each settled correction, oldest first


class Correction(NamedTuple):
    """The difference between a row that the other platform has and the ledger's."""

    lines: Sequence[Line]
    before: Credit
    after: Credit

    @property
    def kind(self) -> Literal["reversed", "restored", "merged", "changed"]:
        if not self.after["minutes"]:
            return "reversed"
        if not self.before["minutes"]:
            return "restored"
        return "changed" if self.after["volunteer_id"] == self.before["volunteer_id"] else "merged"

    @property
    def key(self) -> str:
        """An id that changes with the values, so that only a correction as seen can be settled."""
        facts = (
            f"{credit['volunteer_id']} {credit['date']} {credit['minutes']} {_times(credit)}"
            for credit in (self.before, self.after)
        )
        return id_from(self.lines[0]["_id"], *facts)

    def histories(self, *, is_settled: bool) -> list[list[Credit]]:
        """Return each line's ``settled`` once the correction is settled, or else reopened.

        The first line takes the whole row, so that the lines still add up to it.
        """
        if not is_settled:
            return [line["settled"][:-1] for line in self.lines]
        first, *others = self.lines
        return [
            [*first["settled"], self.after],
            *([*line["settled"], _reverse(self.after)] for line in others),
        ]


SentRows = Mapping[RowKey, Sequence[Line]]
LedgerRows = Mapping[RowKey, Sequence[Service]]


def group_lines(lines: Iterable[Line]) -> dict[RowKey, list[Line]]:
    """Group the lines into the rows that the platform has now, by the day of the service."""
    rows: dict[RowKey, list[Line]] = {}
    for line in sorted(lines, key=lambda line: (line["date"], line["_id"])):
        rows.setdefault(_key_of(line, _current(line)), []).append(line)
    return rows


def group_services(services: Iterable[Service]) -> dict[RowKey, list[Service]]:
    rows: dict[RowKey, list[Service]] = {}
    for service in services:
        rows.setdefault(row_key(service), []).append(service)
    return rows


def list_differing(sent: SentRows, ledger: LedgerRows) -> list[RowKey]:
    """Return the platform's rows that the ledger lacks, or has with any other value."""
    return [
        key
        for key, lines in sent.items()
        if key not in ledger or _platform_credit(lines) != _ledger_credit(ledger[key])
    ]


def match_rows(
    sent: SentRows, ledger: LedgerRows, holders: Mapping[RowKey, Set[str]]
) -> dict[RowKey, RowKey]:
    """Return, for the platform's rows, the ledger's row that each should equal, if there is one.

    ``holders`` has, for each of ``list_differing``, the profiles that may have the row's service
    now and may be named to the platform.

    A row that has left the ledger follows its service to another profile or day, unless the
    platform has a row there already. For example, A and B each have 60 minutes at one shift, and A
    is merged into B. If only A's row was sent, it becomes B's, with 120 minutes. If both were sent,
    A's is reversed and B's grows to 120.
    """
    unsent: dict[tuple[str, str], list[RowKey]] = {}
    for key in sorted(ledger.keys() - sent.keys()):
        unsent.setdefault((key.volunteer_id, key.shift_id), []).append(key)
    matches = {}
    for key, lines in sent.items():
        is_on_platform = _platform_credit(lines)["minutes"] > 0
        if key in ledger:
            # Restoring a row names its person to the platform again, as a file would.
            is_hidden = key in holders and key.volunteer_id not in holders[key]
            if is_on_platform or not is_hidden:
                matches[key] = key
        elif is_on_platform:
            for volunteer_id in sorted(holders[key]):
                if candidates := unsent.get((volunteer_id, key.shift_id)):
                    matches[key] = candidates.pop(0)
                    break
    return matches


def find_corrections(
    sent: SentRows, ledger: LedgerRows, matches: Mapping[RowKey, RowKey], *, has_times: bool
) -> list[Correction]:
    """Compare each of the platform's rows with its match.

    Other times with the same minutes need a correction only if the template ``has_times``.
    """
    corrections = []
    for key, lines in sent.items():
        before = _platform_credit(lines)
        after = _ledger_credit(ledger[matches[key]]) if key in matches else _reverse(before)
        is_changed = before["minutes"] != after["minutes"] or matches.get(key, key) != key
        has_other_times = _times(before) is not None and _times(before) != _times(after)
        if is_changed or (has_times and has_other_times):
            corrections.append(Correction(lines, before, after))
    return corrections


def list_settled(sent: SentRows) -> list[Correction]:
    """Return each row's latest correction that was dealt with."""
    corrections = []
    for lines in sent.values():
        # Lines may have been settled singly, so a row's lines may have come from different
        # profiles.
        by_origin: dict[RowKey, list[Line]] = {}
        for line in lines:
            by_origin.setdefault(_key_of(line, _previous(line)), []).append(line)
        for group in by_origin.values():
            if any(line["settled"] for line in group):
                before = _add_up([_previous(line) for line in group])
                corrections.append(Correction(group, before, _platform_credit(group)))
    return corrections


def _credit_of(service: Service) -> Credit:
    credit = Credit(
        volunteer_id=service["volunteer_id"], date=service["date"], minutes=service["minutes"]
    )
    if service["activity_id"] != VISIT_ACTIVITY_ID:
        credit["check_in_at"] = service["check_in_at"]
        credit["check_out_at"] = service["check_out_at"]
    return credit


def _current(line: Line) -> Credit:
    return line["settled"][-1] if line["settled"] else _credit_of(line)


def _previous(line: Line) -> Credit:
    """Return the line's share of its row before the latest settled correction, if it had one."""
    return line["settled"][-2] if len(line["settled"]) > 1 else _credit_of(line)


def _key_of(line: Line, credit: Credit) -> RowKey:
    return RowKey(credit["volunteer_id"], line["shift_id"], credit["date"])


def _platform_credit(lines: Sequence[Line]) -> Credit:
    return _add_up([_current(line) for line in lines])


def _ledger_credit(services: Sequence[Service]) -> Credit:
    return _add_up([_credit_of(service) for service in services])


def _add_up(shares: Sequence[Credit]) -> Credit:
    """Combine one row's credits as a file does: from the first check-in to the last check-out."""
    counted = [credit for credit in shares if credit["minutes"]]
    total = _reverse(shares[0])
    total["minutes"] = sum(credit["minutes"] for credit in counted)
    if counted and all("check_in_at" in credit for credit in counted):
        total["check_in_at"] = min(credit["check_in_at"] for credit in counted)
        total["check_out_at"] = max(credit["check_out_at"] for credit in counted)
    return total


def _reverse(credit: Credit) -> Credit:
    return Credit(volunteer_id=credit["volunteer_id"], date=credit["date"], minutes=0)


def _times(credit: Credit) -> tuple[int, int] | None:
    """Return the start and the end without their seconds, which no file has."""
    if "check_in_at" not in credit:
        return None
    return to_epoch_minute(credit["check_in_at"]), to_epoch_minute(credit["check_out_at"])
