"""Validate a simulation, and recalculate the stints of active credits under its rules.

For example, with ``grace_before`` 0 instead of 15, a check-in at 08:50 for a shift at 09:00 loses
10 minutes.
"""

from collections.abc import Mapping
from datetime import date, timedelta, tzinfo
from typing import Any, NamedTuple

from services.hours.core.ledger.domain.allocation import Stints
from services.hours.core.ledger.domain.stints import Stint, rebuild_stint
from services.hours.core.ledger.domain.times import to_epoch_minute, to_local_time
from services.hours.core.rules.domain.book import Source
from services.hours.core.rules.domain.validation import validate_rules
from shared.refusal import Conflict, Forbidden, Invalid, NotFound

MAX_DAYS = 3_653
EARLIEST_DATE = date(2000, 1, 3)


class RuleNotForThePast(Invalid):
    zh = "规则“{key}”不影响以往的时长，无需试算。请在“修改规则”中设置。"
    en = "{key} does not affect credited hours. You can only set it for future dates."


class TrialPeriodInvalid(Invalid):
    zh = "请在 {first:date} 至 {today:date} 之间选择期间：结束日期不能早于开始日期，最长10年。"
    en = (
        "The period must be between {first:date} and {today:date}, must not end before it starts "
        "and must be no longer than 10 years."
    )


class NoSuchTrial(NotFound):
    zh = "未找到该试算。"
    en = "Simulation not found."


class TrialNotCounted(Conflict):
    zh = "试算尚未完成，请稍后再应用。"
    en = "This simulation is still running. Apply it when it has finished."


class TrialTooOld(Conflict):
    zh = "这次试算已超过 {days} 天，请重新试算后再应用。"
    en = "This simulation is more than {days} days old. Run it again before you apply it."


class ApproverWouldGain(Forbidden):
    problem_type = "gains-by-it"
    zh = "应用后您本人的时长会增加，请由另一位妇联干部应用。"
    en = "This change would increase your own hours. Ask another coordinator to apply it."


COUNTING_RULES = frozenset(
    (
        "grace_before",
        "grace_after",
        "step",
        "rounding",
        "minimum_share",
        "break_after",
        "break_minutes",
        "travel_minutes",
        "day_limit",
    )
)
"""The rules that affect credited minutes; only these can be simulated."""


def validate_trial(
    values: Mapping[str, Any], first: date, last: date, today: date
) -> dict[str, Any]:
    """Validate the values and the local date range, and return the values to store.

    Raises RulesEmpty, RuleUnknown, RuleInvalid, RuleNotForThePast (the rule does not affect
    credited minutes), TrialPeriodInvalid.
    """
    validated = validate_rules(values)
    for key in validated:
        if key not in COUNTING_RULES:
            raise RuleNotForThePast(field=f"values.{key}", key=key)
    if not EARLIEST_DATE <= first <= last <= today or last - first > timedelta(days=MAX_DAYS):
        raise TrialPeriodInvalid(field="to", first=EARLIEST_DATE, today=today)
    return validated


class Scope(NamedTuple):
    """The shifts of an organisation and its descendants in an inclusive range of local dates."""

    organisation_id: str
    first: date
    last: date

    def contains(self, stint: Stint, zone: tzinfo) -> bool:
        """Return whether the stint's shift is in this scope."""
        record = stint.record
        if self.organisation_id not in record["organisation_path"].split("/"):
            return False
        return (
            self.first
            <= to_local_time(to_epoch_minute(record["shift_start"]), zone)[0]
            <= self.last
        )


class Recount(NamedTuple):
    """The stints that changed (``changes``) and the attendances to recount (``recount_ids``)."""

    changes: Mapping[str, Stint | None]
    recount_ids: frozenset[str]
    complete: bool
    """False if more stints remain for a later batch."""


def prepare_recount(
    source: Source, stints: Stints, scope: Scope, zone: tzinfo, limit: int
) -> Recount:
    """Prepare the recount of one volunteer's stints, earliest first, up to ``limit`` changes."""
    inside = [stint for stint in stints.values() if scope.contains(stint, zone)]
    inside.sort(key=lambda stint: (stint.check_in, stint.attendance_id))
    changes: dict[str, Stint | None] = {}
    for index, stint in enumerate(inside):
        new = rebuild_stint(stint, source, zone)
        if _differs(stint, new):
            if len(changes) == limit:
                return Recount(changes, _attendance_ids(inside[:index]), complete=False)
            changes[stint.attendance_id] = new
    return Recount(changes, _attendance_ids(inside), complete=True)


def _differs(old: Stint, new: Stint) -> bool:
    """Return whether the window or rules differ, ignoring the rules' version label."""
    old_rules, new_rules = ({**stint.record["rules"], "version": ""} for stint in (old, new))
    return (old.start, old.end) != (new.start, new.end) or old_rules != new_rules


def _attendance_ids(stints: list[Stint]) -> frozenset[str]:
    return frozenset(stint.attendance_id for stint in stints)
