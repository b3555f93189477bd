"""Work out which back-entries (lines) of a batch a coordinator can decide, and what blocks each.

A line's unmet conditions, such as a missing proof, either block its approval or only warn. It can
also need somebody else to decide it, for example because these are the coordinator's own hours.

The second person who approves a batch approves the submitter's own line too.
The status "filed" means waiting.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.operations import find_requiring_hosts
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.replicas.domain import NoSuchVolunteer
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import (
    AlsoSubmitted,
    BackEntryOff,
    IdNumberNeeded,
    MayBeImported,
    ProofMissing,
    ShiftWasMoved,
)
from services.hours.oversight.corrections.operations.conditions import (
    attendance_conditions,
    day_of,
    must_be_uninvolved,
    rules_for_shift,
)
from services.hours.oversight.corrections.operations.corrected_credits import (
    adds_hours,
    corrected_conditions,
    find_corrected,
)
from shared.conditions import Unmet, is_blocked
from shared.refusal import Refusal
from shared.replicas.conditions import kept_profiles
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver
from shared.storage.mongo import Document


@dataclass(frozen=True, slots=True)
class OpenLine:
    """A line that waits, as one coordinator sees it.

    ``denial`` says why somebody else must decide it. With a ``waiver`` the coordinator decides
    it alone.
    """

    line: Submission
    unmet: list[Unmet]
    denial: Refusal | None
    waiver: Waiver | None

    @property
    def is_approvable(self) -> bool:
        return self.denial is None and not is_blocked(self.unmet)

    @property
    def needs_reason(self) -> bool:
        """Whether the hours are the coordinator's own, and she may decide them with a reason."""
        return self.waiver is not None and self.waiver.needs_reason


class BatchReview:
    """The lookups for one batch. Their number does not grow with its lines."""

    def __init__(
        self, by: Identity, context: Context, session: ClientSession | None = None
    ) -> None:
        self._by = by
        self._context = context
        self._session = session
        # By volunteer id. A duplicate has the profile that it was merged into.
        self._profiles: dict[str, Document] = {}
        self._corrected: dict[str, Journal] = {}
        self._authority: dict[tuple[str, str, str, bool], tuple[Refusal | None, Waiver | None]] = {}

    def list_open(self, lines: Sequence[Submission]) -> list[OpenLine]:
        """Review those of the lines that wait."""
        waiting = [line for line in lines if batches.status_of(line) == "filed"]
        if not waiting:
            return []
        store = self._context.store
        people_ids = {key for line in waiting for key in (line["volunteer_id"], line["filed_by"])}
        self._profiles = kept_profiles(store.replicas, people_ids, self._session)
        self._corrected = find_corrected(waiting, store, self._session)
        activity_ids = {line["activity_id"] for line in waiting}
        activities = store.replicas.kept["activities"].get_many(activity_ids)
        # The host organisations whose rules require an ID number before hours are credited.
        requiring_ids = find_requiring_hosts(waiting, self._context)
        # The (shift id, volunteer id) pairs that also wait in another batch.
        repeated = store.back_entries.find_pending_in_other_batches(waiting, self._session)
        imported_ids = self._find_possibly_imported(waiting)
        reviewed = []
        for line in waiting:
            activity = activities.get(line["activity_id"], {})
            unmet = [*self._list_unmet(line, activity, line["organisation_id"] in requiring_ids)]
            if (line["shift_id"], line["volunteer_id"]) in repeated:
                unmet.append(Unmet(AlsoSubmitted(), blocks=False))
            if line["_id"] in imported_ids:
                unmet.append(Unmet(MayBeImported(), blocks=False))
            reviewed.append(OpenLine(line, unmet, *self._find_authority(line)))
        return reviewed

    def _find_possibly_imported(self, lines: Sequence[Submission]) -> set[str]:
        """Return the ids of the lines that add an attendance beside an untimed imported row."""
        zone = self._context.zone
        days = {
            line["_id"]: (self._profiles[line["volunteer_id"]]["_id"], day_of(line, zone))
            for line in lines
            if "corrects" not in line
        }
        imported = self._context.store.imported.find_untimed_days(
            {key for key, _ in days.values()}, {day for _, day in days.values()}, self._session
        )
        return {line_id for line_id, day in days.items() if day in imported}

    def _list_unmet(
        self, line: Submission, activity: Document, is_id_required: bool
    ) -> Iterator[Unmet]:
        context = self._context
        person = self._profiles[line["volunteer_id"]]
        # The volunteer's profile has not been replicated to this service yet.
        if "number" not in person:
            yield Unmet(NoSuchVolunteer())
            return
        if line["proof"] is None:
            yield Unmet(ProofMissing())
        if not batches.is_from_sheet(line) and _is_outside_moved_shift(line, activity):
            yield Unmet(ShiftWasMoved())
        is_credit = batches.earns_credit(line)
        if is_credit and not rules_for_shift(line, context).back_entry_allowed:
            yield Unmet(BackEntryOff())
        if is_credit and is_id_required and not person.get("identified", True):
            yield Unmet(IdNumberNeeded())
        yield from corrected_conditions(line, self._corrected)
        submitter = self._profiles[line["filed_by"]]
        yield from attendance_conditions(line, activity, person, submitter, context.zone)

    def _find_authority(self, line: Submission) -> tuple[Refusal | None, Waiver | None]:
        """Return why the caller may not decide the line, and any waiver that lets her decide alone.

        The result depends on the line's volunteer only if that is the caller or a present or former
        member of staff, so all other volunteers share a cached result.
        """
        person = self._profiles[line["volunteer_id"]]
        is_staff = person.get("roles") or person.get("role_losses")
        is_caller = person["_id"] == self._by.volunteer_id
        staff_id = person["_id"] if is_staff or is_caller else ""
        is_gain = is_caller and adds_hours(line, self._corrected)
        key = (line["organisation_id"], line["filed_by"], staff_id, is_gain)
        if key not in self._authority:
            try:
                self._by.must_reach("coordinator", self._context.store.replicas.path_of(line))
                waiver = must_be_uninvolved(
                    self._by, line, line["filed_by"], self._context, adds_hours=is_gain
                )
                self._authority[key] = None, waiver
            except Refusal as refusal:
                self._authority[key] = refusal, None
        return self._authority[key]


def _is_outside_moved_shift(line: Submission, activity: Document) -> bool:
    """Return whether the shift got other times after the entry, and no longer contains it."""
    for shift in activity.get("shifts", ()):
        if shift["shift_id"] == line["shift_id"]:
            start = shift["start"]
            end = shift["end"]
            is_moved = (start, end) != (line["shift_start"], line["shift_end"])
            return is_moved and not start <= line["check_in_at"] <= line["check_out_at"] <= end
    return False
