"""Read a pasted list as volunteers or, if ``training`` is ticked, as trainees.

At a training session, only the people in the field HELPERS get hours.
"""

from collections.abc import Mapping
from typing import Any

from services.activities.back_entries.domain.lines import Line
from services.activities.back_entries.operations.naming import WrittenLine
from services.activities.back_entries.operations.submission import NewActivity, PreparedBatch
from services.activities.back_entries.operations.trainees import Trainees
from services.activities.back_entries.pages.sheet_form import (
    HELPERS,
    PASTED,
    ReasonInput,
    SheetForm,
)
from services.activities.context import Context
from services.activities.programme.domain.records import Activity, Shift
from shared.web import current


class PeopleForm(SheetForm):
    """A sheet whose pasted people may be trainees. ``look_up`` then sets ``trainees``."""

    def __init__(
        self,
        context: Context,
        values: Mapping[str, Any] | None = None,
        *,
        allows_training: bool = True,
    ) -> None:
        super().__init__(context, values)
        self._allows_training = allows_training
        self._trainee_lines: list[WrittenLine] = []
        self.trainees: Trainees | None = None

    @property
    def is_training(self) -> bool:
        return self._allows_training and self.ticked("training")

    def read_pasted(self, activity: Activity, shift: Shift | None) -> None:
        super().read_pasted(activity, shift)
        if not self.is_training:
            return
        keys = {name.key for name in self.written if name.source == PASTED}
        self._trainee_lines = [row for row in self._written_lines if row.line.key in keys]
        self._written_lines = [row for row in self._written_lines if row.line.key not in keys]
        if text := self.value(HELPERS).strip():
            line = Line(HELPERS, shift["shift_id"] if shift else "", "", may_repeat=True)
            self._read_names(text, line, activity, shift)

    def look_up(self, activity: Activity, shift_id: str) -> None:
        super().look_up(activity, shift_id)
        if self._trainee_lines:
            self.trainees = Trainees(
                self._trainee_lines,
                activity,
                current(),
                self._context,
                helpers=self.outcomes.values(),
                reason=self.value("reason"),
            )
            self.helper_keys = self.trainees.helper_keys
            self.outcomes = {**self.outcomes, **self.trainees.outcomes}

    def check_trainees(self, activity: Activity) -> None:
        """Look the trainees up, and keep their problems for ``prepare`` to raise with the rest."""
        if self._trainee_lines:
            self.load(ReasonInput())
            self.look_up(activity, activity["shifts"][0]["shift_id"])
        if self.trainees:
            self.problems |= self.trainees.find_problems()

    def prepare(self, new_activity: NewActivity | None = None) -> PreparedBatch:
        try:
            return super().prepare(new_activity)
        finally:  # the batch's outcomes have replaced the others
            if self.trainees:
                self.outcomes = {**self.outcomes, **self.trainees.outcomes}
