"""Read a pasted list as volunteers or, if ``training`` is ticked, as trainees.

At a training session, only the people in the field HELPERS get hours.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.past.back_entries.domain.lines import Line
from services.activities.past.back_entries.operations.naming import WrittenLine
from services.activities.past.back_entries.operations.trainees import Trainees
from services.activities.past.back_entries.pages.sheet_form import (
    HELPERS,
    PASTED,
    ReasonInput,
    SheetForm,
)
from shared.web import current


class People(NamedTuple):
    """The lines that were read from the pasted list and the field HELPERS."""

    volunteers: list[WrittenLine]
    trainees: list[WrittenLine]
    needs_review: bool
    """True if the pasted names differ from those that the page has shown."""


class PeopleForm(SheetForm):
    """A sheet with a pasted list, whose people may be trainees."""

    def __init__(
        self,
        context: Context,
        values: Mapping[str, Any] | None = None,
        *,
        allows_training: bool = True,
    ) -> None:
        super().__init__(context, values)
        self._allows_training = allows_training

    @property
    def is_training(self) -> bool:
        return self._allows_training and self.ticked("training")

    def read_people(self, activity: Activity, shift: Shift | None) -> People:
        """Read the people. Without a ``shift`` they can only be previewed."""

        def read(field: str, text: str) -> list[WrittenLine]:
            line = Line(field, shift["shift_id"] if shift else "", "", may_repeat=True)
            return self.read_names(text, line, activity, shift) if text else []

        pasted = read(PASTED, self.pasted_text.strip())
        # The page sends back the digest of the names that it showed. An empty one means no names.
        needs_review = self.pasted_digest not in ("", self.value("reviewed"))
        if self.is_training:
            return People(read(HELPERS, self.value(HELPERS).strip()), pasted, needs_review)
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
