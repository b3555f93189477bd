"""Declare which fields of a case describe a state, so that earlier years keep what was true then.

An edit of such a field holds from its ``changed_on``, which is kept with the edit in the history.
Without one it holds from the day of the edit. An edit of any other field, such as a name, corrects
every year. ``past`` reads the history by these rules.
"""

from collections.abc import Callable, Mapping
from dataclasses import KW_ONLY, dataclass, field
from datetime import date

from shared.cases.context import Record
from shared.cases.fields import CaseField
from shared.refusal import Invalid

CHANGED_ON = CaseField(
    name="changed_on",
    zh="变化日期",
    en="changed since",
    kind="date",
    approximate=True,
    required=False,
    blank=None,
    hint=(
        (
            "不填的从今天算起，往年台账不变。原来登记有误的，请填实际从哪年起就是这样。"
            "只填此项的，最近未填日期的各次修改都从该日期算起。"
        ),
        (
            "If blank, earlier years' registers stay. To fix a mistake, enter the year it began. "
            "On its own, it dates all your recent undated edits."
        ),
    ),
    about=(
        "Since when the changed details have been true; by default today. Earlier registers keep "
        "the former ones. With no other change, it dates the last such change, and the undated "
        "ones made in the same year as that."
    ),
)


class ChangeNotInPast(Invalid):
    zh = "请填写1949年至今天的日期。"
    en = "Enter a date from 1949 to today."


class NothingToDate(Invalid):
    zh = "此前没有可以补填这个日期的修改。请同时修改有变化的内容；该项另有日期栏的，请填在那一栏。"
    en = (
        "There is no earlier edit that this date applies to. Change the detail as well, or use "
        "its own date field if it has one."
    )


@dataclass(frozen=True)
class Dating:
    """The stored names of the fields that describe a state, such as a family's situation."""

    fields: tuple[str, ...]
    _: KW_ONLY
    own_dates: Mapping[str, str] = field(default_factory=dict)
    """For a field that has a date of its own on the form, the name of that date's field."""
    last_day: Callable[[Record], str | None] = lambda case: None
    """Returns the day on which a case ended. An undated edit after it can only be a correction."""
    closing_field: str = ""
    """The field with the day of the closing step. If there is one, the status is read back too."""
    derive: Callable[[Record, Record, str], Record] = lambda past, present, day: {}
    """Returns the values that follow from the others on an earlier day."""

    def is_changed_in(self, previous: Record) -> bool:
        """Check whether an edit that replaced these values changed a state."""
        return not previous.keys().isdisjoint(self.fields)


def check_changed_on(stated: str | None, today: date) -> None:
    if stated and not "1949" <= stated <= today.isoformat():
        raise ChangeNotInPast(field=CHANGED_ON.name)
