"""Find the people whom a sheet names in writing, and register the new ones with its batch.

The sheet is the form on which an organiser records attendance afterwards, and the batch is what it
submits. Besides ticking people, the organiser can type a name such as "Wang Li". Creating a
``Naming`` looks those names up. Call ``register`` in the batch's transaction, then ``remember``.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.on_site.add_people.operations.admission import Admission
from services.activities.on_site.add_people.operations.lines import (
    LineOutcome,
    PersonLine,
    link_namesakes,
)
from services.activities.past.back_entries.domain import refusals
from services.activities.past.back_entries.domain.lines import Line
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document


@dataclass(frozen=True, slots=True)
class WrittenLine:
    """A line whose ``volunteer_id`` is empty until the written ``person`` has been found."""

    line: Line
    person: PersonLine


class Naming:
    """The written names of one submission. Only the access log is written before ``register``.

    A new person's id derives from her position, so a request's second list needs a ``first_index``.
    """

    def __init__(
        self,
        written: Sequence[WrittenLine],
        activity: Activity,
        shift_id: str,
        by: Identity,
        context: Context,
        *,
        first_index: int = 0,
    ) -> None:
        self._written = written
        self.outcomes: dict[str, LineOutcome] = {}
        if not written:
            return
        self._admission = Admission(
            activity, shift_id, by, context, dry_run=True, include_former=True
        )
        # A new stand-in who is written on three days is one person. Two such lines at one shift are
        # two, so the key counts the shift's earlier lines with the same text.
        newcomers: dict[tuple[object, ...], LineOutcome] = {}
        counts: Counter[tuple[object, ...]] = Counter()
        people = _link_by_shift(written, context)
        lines = {index: people[row.line.key] for index, row in enumerate(written, first_index)}
        identified = self._admission.identify(lines)
        for index, row in enumerate(written, first_index):
            person = lines[index]
            outcome = identified[index]
            text = (person.written, person.mark, person.village_ids)
            counts[row.line.shift_id, text] += 1
            if outcome.is_new:
                outcome = newcomers.setdefault((text, counts[row.line.shift_id, text]), outcome)
            self.outcomes[row.line.key] = outcome
        self._admission.log_access(shift_id, [*self.outcomes.values()])

    @property
    def lines(self) -> list[Line]:
        """The lines whose people are known. Choosing a woman who has left confirms her service."""
        lines = []
        for row in self._written:
            outcome = self.outcomes[row.line.key]
            if outcome.person:
                is_confirmed = row.line.despite_status or outcome.doubt == "former"
                volunteer_id = outcome.person["_id"]
                lines.append(
                    replace(row.line, volunteer_id=volunteer_id, despite_status=is_confirmed)
                )
        return lines

    @property
    def people(self) -> dict[str, Document]:
        people = (outcome.person for outcome in self.outcomes.values())
        return {person["_id"]: person for person in people if person}

    def register(self, session: ClientSession, only: Collection[str] | None = None) -> None:
        """Store the new people, or ``only`` those ids. Raises Changed if one was just added."""
        people = [person for key, person in self.people.items() if only is None or key in only]
        if people:
            self._admission.register_new(people, session)

    def remember(self) -> None:
        """Remember whom the organiser chose for each unclear name, and update profiles if asked."""
        if answers := [(row.person, self.outcomes[row.line.key]) for row in self._written]:
            self._admission.apply_answers(answers)


def explain_unidentified(outcome: LineOutcome) -> Refusal:
    """Return the reason why a line has no person yet."""
    if outcome.refusal:
        return outcome.refusal
    if outcome.doubt == "unknown":
        return refusals.NameUnknown()
    if outcome.doubt != "former" or len(outcome.candidates) > 1:
        return refusals.PersonUnclear()
    [person] = outcome.candidates
    if died_on := person.get("died_on"):
        return refusals.NamesakeDiedOn(day=died_on)
    if person.get("closed") == "deceased":
        return refusals.NamesakeDied()
    return refusals.NamesakeLeft()


def _link_by_shift(written: Sequence[WrittenLine], context: Context) -> dict[str, PersonLine]:
    """Return the written people by their lines' keys, each linked to her shift's namesakes."""
    by_shift: dict[str, dict[str, PersonLine]] = defaultdict(dict)
    for row in written:
        # A program answers for a woman who has left with ``despite_status``, which the check of
        # her line demands.
        accepts_former = row.person.is_literal or row.line.despite_status
        by_shift[row.line.shift_id][row.line.key] = replace(
            row.person, accepts_former=accepts_former
        )
    linked: dict[str, PersonLine] = {}
    for people in by_shift.values():
        linked.update(zip(people, link_namesakes([*people.values()], context.today), strict=True))
    return linked
