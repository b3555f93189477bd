"""One month of a duty: who serves in which shift, and who else could.

``Month`` lays the draft over the confirmed sign-ups, in memory. If Li is confirmed for 4 May and
the draft replaces her with Wang, that cell has Li as "removing" and Wang as "drafted".

Three checks say why a person cannot take a shift, each including the one before:

    find_unmet_requirement   age or a qualification
    find_refusal             also leave or a clash; this stops staff too
    find_obstacle            also availability, the monthly limit and being under 18; this stops
                             only automatic filling
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, timedelta

from services.activities.core.programme.domain.records import counter_id
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import eligibility, rules
from services.activities.core.sign_ups.domain.records import Covering, SignUp
from services.activities.core.sign_ups.domain.roster_rows import get_unrecorded
from services.activities.core.sign_ups.domain.stand_ins import is_offered
from services.activities.core.sign_ups.domain.terminations import ending_cause
from services.activities.staffing.duties.domain.cells import Cell, Seat
from services.activities.staffing.duties.domain.errors import (
    CellFull,
    ChildAlone,
    ExchangeBlocked,
    NotFreeThen,
    OnLeave,
)
from services.activities.staffing.duties.domain.filling import Gap, Obstacle
from services.activities.staffing.duties.domain.members import combine_members
from services.activities.staffing.duties.domain.pattern import add_months, month_key, weekday_key
from services.activities.staffing.duties.domain.periods import settings_on
from services.activities.staffing.duties.domain.records import Duty, Entry, EntryKind
from services.activities.staffing.duties.domain.standing import applies_to
from shared.refusal import Refusal
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE

_HOLDING = ("accepted", "no_show")


def basis_of(row: SignUp | None) -> str:
    """Summarise a sign-up's state, such as "accepted 20260504090000", or "" without a sign-up.

    A drafted change stores this as its ``basis``, and applies only while it still matches. If the
    volunteer signs up or cancels in the meantime, the draft therefore does not overrule her.
    """
    return f"{row['status']} {row['signed_up_at']:%Y%m%d%H%M%S}" if row else ""


class Month:
    """The cells of one month in time order, with the confirmed people and the draft seated."""

    def __init__(
        self,
        duty: Duty,
        first: date,
        cells: list[Cell],
        sign_ups: Iterable[SignUp],
        entries: Sequence[Entry],
        people: Mapping[str, VolunteerReplica],
        *,
        closed_days: Mapping[date, str],
        can_edit: bool,
        accompanied_below: int,
        has_all_cells: bool = True,
    ) -> None:
        self._has_all_cells = has_all_cells
        self.duty = duty
        self.first = first
        self.cells = cells
        self.people = people
        self.key = month_key(first)
        self.closed_days = closed_days
        self.can_edit = can_edit
        self._accompanied_below = accompanied_below
        self.sign_ups = {(row["shift_id"], row["volunteer_id"]): row for row in sign_ups}
        self.cells_by_id = {cell.id: cell for cell in cells}
        self._shift_ids = {cell.shift_id for cell in cells}
        # If the settings change within the month, those of its last day give the title and limit.
        self._settings = settings_on(duty, add_months(first, 1) - timedelta(days=1))
        self.reseat(entries)

    def reseat(self, entries: Sequence[Entry]) -> None:
        """Seat everybody according to these entries."""
        self.entries = [entry for entry in entries if entry["volunteer_id"] in self.people]
        self._entries: dict[tuple[str, str], list[Entry]] = defaultdict(list)
        for entry in self.entries:
            self._entries[entry["kind"], entry["volunteer_id"]].append(entry)
        self.members = {
            # A person can have several member entries after a merge of duplicate profiles.
            volunteer_id: combine_members(own)
            for (kind, volunteer_id), own in self._entries.items()
            if kind == "member" and self.people[volunteer_id]["status"] != "left"
        }
        self.blocked_exchanges: set[str] = set()
        self._seat_all()
        # An exchange that is held back frees no place, which can block another.
        while blocked := self._find_blocked_exchanges() - self.blocked_exchanges:
            self.blocked_exchanges |= blocked
            self._seat_all()

    def _seat_all(self) -> None:
        for cell in self.cells:
            cell.seats.clear()
        self._cells_by_volunteer: dict[str, list[Cell]] = defaultdict(list)
        self._seat_confirmed()
        self._seat_draft()

    def _find_blocked_exchanges(self) -> set[str]:
        """Return the exchanges in which somebody cannot take her new shift."""
        blocked = set()
        for entry in self.entries:
            if entry["kind"] == "addition" and "exchange_id" in entry:
                cell = self.cells_by_id.get(entry["cell_id"])
                seat = cell.find_seat(entry["volunteer_id"]) if cell else None
                # If only some cells were loaded, a missing one is no sign of a problem.
                is_known = cell is not None or self._has_all_cells
                if is_known and (seat is None or seat.problem):
                    blocked.add(entry["exchange_id"])
        return blocked

    @property
    def title(self) -> str:
        """The duty's title in this month."""
        return self._settings["title"]

    def entries_of(self, kind: EntryKind, volunteer_id: str) -> list[Entry]:
        return self._entries.get((kind, volunteer_id), [])

    def count(self, volunteer_id: str) -> int:
        """Count the person's shifts in this month, as they will be once the draft is confirmed."""
        return len(self.list_cells_of(volunteer_id))

    def list_cells_of(self, volunteer_id: str) -> list[Cell]:
        return self._cells_by_volunteer.get(volunteer_id, [])

    def limit(self, volunteer_id: str) -> int | None:
        own = self.members.get(volunteer_id, {}).get("monthly_limit")
        return self._settings.get("monthly_limit") if own is None else own

    def changes(self) -> list[tuple[Cell, Seat]]:
        """Return the draft: the seats to add, with or without a problem, and those to remove."""
        seats = ((cell, seat) for cell in self.cells for seat in cell.seats)
        return [(cell, seat) for cell, seat in seats if seat.state != "confirmed"]

    def has_draft(self) -> bool:
        """Return whether there is anything to confirm."""
        is_rule_drafted = any(
            entry["kind"] == "standing" and self.key in (entry["month"], *entry.get("stops", ()))
            for entry in self.entries
        )
        return is_rule_drafted or any(not seat.problem for _, seat in self.changes())

    def list_proposals(self) -> list[Entry]:
        """Return the unconfirmed additions that automatic filling made."""
        return [entry for entry in self.entries if entry.get("is_proposed")]

    def drop_proposals(self) -> list[Entry]:
        """Seat everybody again without the proposals, and return those."""
        dropped = self.list_proposals()
        if dropped:
            self.reseat([entry for entry in self.entries if not entry.get("is_proposed")])
        return dropped

    def basis(self, volunteer_id: str, cell: Cell) -> str:
        return basis_of(self.sign_ups.get((cell.shift_id, volunteer_id)))

    def find_leave(self, volunteer_id: str, cell: Cell) -> Entry | None:
        """Return leave on any day of the shift: 22:00 to 06:00 also lies in the next day's."""
        first_day = cell.day.isoformat()
        last_day = cell.last_day.isoformat()
        for leave in self.entries_of("leave", volunteer_id):
            if leave["first_day"] <= last_day and first_day <= (leave["last_day"] or ""):
                return leave
        return None

    def find_absence(self, volunteer_id: str, cell: Cell) -> Refusal | None:
        return OnLeave() if self.find_leave(volunteer_id, cell) else None

    def has_standing(self, volunteer_id: str, slot: str) -> bool:
        """Return whether a standing assignment decides on which weeks she has this slot."""
        month_end = add_months(self.first, 1).isoformat()
        return any(
            entry["slot"] == slot and entry["first_day"] < month_end
            for entry in self.entries_of("standing", volunteer_id)
        )

    def find_standing(self, volunteer_id: str, cell: Cell) -> Entry | None:
        standing = self.entries_of("standing", volunteer_id)
        return next((entry for entry in standing if applies_to(entry, cell)), None)

    def commitments(self, volunteer_id: str) -> list[tuple[datetime, datetime]]:
        """Return the times of the person's shifts elsewhere."""
        # ``busy`` has all her accepted shifts. This month's are left out, as the draft may change
        # them; ``_cells_by_volunteer`` has those.
        busy = self.people[volunteer_id]["busy"]
        return [
            (row["start"], row["end"]) for row in busy if row["shift_id"] not in self._shift_ids
        ]

    def find_unmet_requirement(self, volunteer_id: str, cell: Cell) -> Refusal | None:
        """Return why the person does not meet the shift's requirements, if she does not."""
        return self.check_requirements(self.people[volunteer_id], cell)

    def check_requirements(self, person: VolunteerReplica, cell: Cell) -> Refusal | None:
        zone = cell.requirements.zone
        if refusal := cell.requirements.find_refusal(person, cell.shift):
            return refusal.word_for_staff()
        # The only such flag is for somebody who may be younger than ``accompanied_below`` years.
        is_child = eligibility.initial_flags(cell.shift, person, zone, self._accompanied_below)
        return ChildAlone() if is_child else None

    def find_refusal(self, volunteer_id: str, cell: Cell) -> Refusal | None:
        """Return why nobody may put the person into the cell, if there is a reason."""
        if refusal := self.find_unmet_requirement(volunteer_id, cell) or self.find_absence(
            volunteer_id, cell
        ):
            return refusal
        return NotFreeThen() if self._is_busy(volunteer_id, cell) else None

    def has_left(self, volunteer_id: str, cell: Cell) -> bool:
        """Return whether the person gave up this shift or was taken off it, except for leave."""
        row = self.sign_ups.get((cell.shift_id, volunteer_id))
        has_ended = row is not None and row["status"] not in rules.ACTIVE_STATUSES
        if row and has_ended and ending_cause(row) != "leave":
            return True
        return self.find_removal(volunteer_id, cell) is not None

    def is_available(self, volunteer_id: str, cell: Cell) -> bool:
        """Return whether the shift may be proposed to the person. Staff may still choose her."""
        if self.has_left(volunteer_id, cell):
            return False
        # Her weekdays for this duty override her profile. With neither, she is always available.
        if weekdays := self.members.get(volunteer_id, {}).get("weekdays"):
            return weekday_key(cell.day) in weekdays
        availability = self.people[volunteer_id].get("availability")
        return not availability or cell.day_parts <= set(availability)

    def may_be_minor(self, volunteer_id: str, cell: Cell) -> bool:
        return age_of(self.people[volunteer_id], cell.day).may_be_under(ADULT_AGE)

    def may_be_proposed(self, volunteer_id: str, cell: Cell) -> bool:
        """Return whether the person is an adult who meets the shift's requirements.

        A girl's school hours and who looks after her are not recorded, so only staff place her.
        """
        return not (
            self.find_unmet_requirement(volunteer_id, cell) or self.may_be_minor(volunteer_id, cell)
        )

    def has_only_minors(self, cell: Cell) -> bool:
        """Return whether a coming shift has people, but no adult in any of its roles."""
        are_minors = [
            self.may_be_minor(seat.volunteer_id, other)
            for other in self.cells
            if other.shift_id == cell.shift_id
            for seat in other.seats
            if seat.takes_place and seat.volunteer_id in self.people
        ]
        return cell.is_open and bool(are_minors) and all(are_minors)

    def find_obstacle(self, volunteer_id: str, cell: Cell) -> Obstacle | None:
        """Return the first reason not to propose the person for the cell."""
        if not self.may_be_proposed(volunteer_id, cell):
            return Obstacle.UNQUALIFIED
        if not self.is_available(volunteer_id, cell):
            return Obstacle.UNAVAILABLE
        if self.find_leave(volunteer_id, cell):
            return Obstacle.ON_LEAVE
        if self._is_busy(volunteer_id, cell):
            return Obstacle.BUSY
        limit = self.limit(volunteer_id)
        if limit is not None and self.count(volunteer_id) >= limit:
            return Obstacle.AT_LIMIT
        return None

    def gaps(self) -> list[Gap]:
        """Return the cells with a free place that none of the duty's people can take."""
        gaps = (self._find_gap(cell) for cell in self.cells if cell.missing and self.members)
        return [gap for gap in gaps if gap]

    def _find_gap(self, cell: Cell) -> Gap | None:
        obstacles: dict[Obstacle, tuple[str, ...]] = {}
        for volunteer_id in self.members:
            if cell not in self._cells_by_volunteer.get(volunteer_id, ()):
                if (obstacle := self.find_obstacle(volunteer_id, cell)) is None:
                    return None
                obstacles[obstacle] = (*obstacles.get(obstacle, ()), volunteer_id)
        return Gap(cell.id, cell.missing, obstacles)

    def draft(
        self,
        volunteer_id: str,
        cell: Cell,
        *,
        is_blocked: bool = False,
        covering: Covering | None = None,
    ) -> None:
        """Seat a drafted person, with the problem that would stop her confirmation."""
        problem = self.find_refusal(volunteer_id, cell)
        if problem is None and is_blocked:
            problem = ExchangeBlocked()
        elif problem is None and not cell.missing:
            problem = CellFull()
        name = self.people[volunteer_id]["name"]
        self._seat(cell, Seat(volunteer_id, name, "drafted", problem=problem, covering=covering))

    def _seat(self, cell: Cell, seat: Seat) -> None:
        seat.is_standing = self.find_standing(seat.volunteer_id, cell) is not None
        cell.seats.append(seat)
        if seat.takes_place:
            self._cells_by_volunteer[seat.volunteer_id].append(cell)

    def _is_busy(self, volunteer_id: str, cell: Cell) -> bool:
        here = [
            (other.start, other.end) for other in self._cells_by_volunteer.get(volunteer_id, ())
        ]
        times = (*here, *self.commitments(volunteer_id))
        return any(start < cell.end and cell.start < end for start, end in times)

    def list_drafted(self, kind: EntryKind, volunteer_id: str, cell: Cell) -> list[Entry]:
        """Return the draft's additions or removals of the person in the cell."""
        entries = self.entries_of(kind, volunteer_id)
        return [row for row in entries if row["cell_id"] == cell.id and not row.get("is_settled")]

    def find_removal(self, volunteer_id: str, cell: Cell) -> Entry | None:
        """Return the removal that is in force, a drafted one before a settled one."""
        removals = [
            entry
            for entry in self.entries_of("removal", volunteer_id)
            if entry["cell_id"] == cell.id
            and entry["basis"] == self.basis(volunteer_id, cell)
            and entry.get("exchange_id") not in self.blocked_exchanges
        ]
        return min(removals, key=lambda entry: entry.get("is_settled", False), default=None)

    def _seat_confirmed(self) -> None:
        for row in sorted(self.sign_ups.values(), key=lambda row: (row["name_key"], row["_id"])):
            cell = self.cells_by_id.get(counter_id(row["shift_id"], row["role_id"]))
            if cell and row["status"] in _HOLDING:
                seat = Seat(row["volunteer_id"], row["name"], "confirmed", row["_id"])
                seat.is_absent = row["status"] == "no_show"
                seat.unrecorded = get_unrecorded(row)
                seat.is_unplanned = row.get("status_before_back_entry", "accepted") not in _HOLDING
                seat.seeks_stand_in = cell.is_open and is_offered(row)
                seat.covering = row.get("covering")
                seat.children_along = row.get("children_along", 0)
                # A draft cannot remove somebody who already has attendance.
                if cell.is_open and rules.may_be_released(row):
                    self._flag_if_leaving(seat, row, cell)
                self._seat(cell, seat)

    def _flag_if_leaving(self, seat: Seat, row: SignUp, cell: Cell) -> None:
        """Flag a seat that the draft removes: by hand, or by leave recorded since its sign-up.

        The cause matters later. After "exchange", copying the month gives her the shift back.
        After "leave", cancelling the leave drafts her again.
        """
        leave = self.find_leave(seat.volunteer_id, cell)
        if removal := self.find_removal(seat.volunteer_id, cell):
            seat.state = "removing"
            seat.cause = removal.get("cause", "cover") if "exchange_id" in removal else None
        elif leave and leave["at"] >= row["signed_up_at"]:
            seat.state = "removing"
            seat.cause = "leave"

    def _seat_draft(self) -> None:
        """Seat what was drafted by hand, and then the standing assignments where there is room."""
        for entry in (row for row in self.entries if row["kind"] == "addition"):
            volunteer_id = entry["volunteer_id"]
            cell = self.cells_by_id.get(entry["cell_id"])
            if cell and self.can_appear(volunteer_id, cell) and self._is_in_force(entry, cell):
                is_blocked = entry.get("exchange_id") in self.blocked_exchanges
                self.draft(
                    volunteer_id, cell, is_blocked=is_blocked, covering=entry.get("covering")
                )
        for entry in (row for row in self.entries if row["kind"] == "standing"):
            volunteer_id = entry["volunteer_id"]
            if self.people[volunteer_id]["status"] != "active":
                continue
            for cell in self.cells:
                is_due = (
                    applies_to(entry, cell)
                    and cell.missing
                    and not self.has_left(volunteer_id, cell)
                )
                if is_due and self.can_appear(volunteer_id, cell):
                    self.draft(volunteer_id, cell)

    def _is_in_force(self, addition: Entry, cell: Cell) -> bool:
        """Return whether an addition still has the same basis and is not hidden.

        A drafted removal hides an addition, which comes back if that removal is discarded.
        """
        volunteer_id = addition["volunteer_id"]
        removal = self.find_removal(volunteer_id, cell)
        is_hidden = removal is not None and not removal.get("is_settled")
        return addition["basis"] == self.basis(volunteer_id, cell) and not is_hidden

    def can_appear(self, volunteer_id: str, cell: Cell) -> bool:
        """Return whether the draft may seat the person: she is not away, nor there already."""
        has_gone = self.people[volunteer_id]["status"] == "left"
        is_away = has_gone or self.find_leave(volunteer_id, cell)
        return cell.is_open and not is_away and cell.find_seat(volunteer_id) is None
