"""Read a pasted list as volunteers or, at a class, as trainees.

At a training session, only the people in the field HELPERS get hours.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.publishing.pages.will_count import FormKind, describe_count
from services.activities.past.back_entries.domain.lines import Line
from services.activities.past.back_entries.operations.naming import WrittenLine
from services.activities.past.back_entries.operations.trainees import Trainees
from services.activities.past.back_entries.pages.sheet_form import (
    HELPERS,
    PASTED,
    ReasonInput,
    SheetForm,
)
from shared.contracts.activity_fields import CLASS
from shared.web import current


class People(NamedTuple):
    """The lines that were read from the pasted list and the field HELPERS."""

    volunteers: list[WrittenLine]
    trainees: list[WrittenLine]
    needs_review: bool
    """True if the pasted names differ from those that the page has shown."""


class PeopleForm(SheetForm):
    """A sheet with a pasted list, whose people may be trainees.

    On a new activity's form, its nature says whether they are. The form of a listed shift passes
    ``allows_training``, and has a tick for it.
    """

    def __init__(
        self,
        context: Context,
        values: Mapping[str, Any] | None = None,
        *,
        allows_training: bool | None = None,
    ) -> None:
        super().__init__(context, values)
        self._allows_training = allows_training

    @property
    def is_training(self) -> bool:
        if self._allows_training is None:
            return self.value("nature") == CLASS
        return self._allows_training and self.ticked("training")

    def count_pasted(self) -> int:
        """Count the different people of the pasted list, without helpers and skipped lines."""
        people = set()
        for name in self.written:
            if name.source == PASTED and name.key in self.outcomes.keys() - self.helper_keys:
                person = self.outcomes[name.key].person
                people.add(person["_id"] if person else name.key)
        return len(people)

    def describe_count(self) -> str:
        return describe_count(FormKind.HELD, self.value, learners=self.count_pasted())

    def read_people(self, activity: Activity, shift: Shift | None) -> People:
        """Read the people. Without a ``shift`` they can only be previewed."""

        def read(field: str, text: str) -> list[WrittenLine]:
            line = Line(field, shift["shift_id"] if shift else "", "", may_repeat=True)
            return self.read_names(text, line, activity, shift) if text else []

        pasted = read(PASTED, self.pasted_text.strip())
        # The page sends back the digest of the names that it showed. An empty one means no names.
        needs_review = self.pasted_digest not in ("", self.value("reviewed"))
        if self.is_training:
            helpers = read(HELPERS, self.value(HELPERS).strip())
            if shift and self._allows_training is None:
                helpers = _repeat_on_shifts(helpers, activity["shifts"])
            return People(helpers, pasted, needs_review)
        return People(pasted, [], needs_review)

    def preview(self, people: People, activity: Activity, shift_id: str) -> None:
        """Find the people for the page. Look-ups are logged, so a failed save's is not repeated."""
        if not self.outcomes:
            self._find(people, activity, shift_id)

    def check_trainees(self, people: People, activity: Activity) -> Trainees | None:
        """Return the trainees, if there are any, and note their problems beside their names."""
        if not people.trainees:
            return None
        self.load(ReasonInput())
        trainees = self._find(people, activity, activity["shifts"][0]["shift_id"])
        if trainees:
            self.problems |= trainees.find_problems()
        return trainees

    def _find(self, people: People, activity: Activity, shift_id: str) -> Trainees | None:
        """Look everyone up, and return the trainees if there are any."""
        helpers = self.look_up(activity, shift_id, people.volunteers)
        if not people.trainees:
            return None
        reason = self.value("reason")
        trainees = Trainees(
            people.trainees, activity, current(), self._context, helpers=helpers, reason=reason
        )
        self.helper_keys = trainees.helper_keys
        self.outcomes |= trainees.outcomes
        return trainees


def _repeat_on_shifts(written: Sequence[WrittenLine], shifts: Sequence[Shift]) -> list[WrittenLine]:
    """Repeat the lines of the first shift on each of them, with the same times of day."""
    lines = []
    for shift in shifts:
        offset = shift["start"] - shifts[0]["start"]
        for row in written:
            line = replace(
                row.line,
                shift_id=shift["shift_id"],
                check_in_at=row.line.check_in_at and row.line.check_in_at + offset,
                check_out_at=row.line.check_out_at and row.line.check_out_at + offset,
            )
            lines.append(WrittenLine(line, row.person))
    return lines
