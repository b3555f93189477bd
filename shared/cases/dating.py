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
        "不填的从今天算起，往年台账不变。原来登记有误的，请填实际从哪年起就是这样。",
        "If blank, earlier years' registers stay. To fix a mistake, enter the year it began.",
    ),
    about=(
        "Since when the changed details have been true; by default today. Earlier registers keep "
        "the former ones. With no other change, it dates the last such change."
    ),
)


class ChangeNotInPast(Invalid):
    zh = "请填写1949年至今天的日期。"
    en = "Enter a date from 1949 to today."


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


def check_changed_on(stated: str | None, today: date) -> None:
    if stated and not "1949" <= stated <= today.isoformat():
        raise ChangeNotInPast(field=CHANGED_ON.name)
