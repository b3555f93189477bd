"""Close a duty for a period, such as a week of repairs, and reopen it.

If the effect on volunteers differs from the one that the caller accepted, ImpactNotConfirmed is
raised and nothing is saved.
"""

from datetime import date, timedelta

from services.activities.context import Context
from services.activities.staffing.duties.domain.days_off import NoSuchClosure, check_closure
from services.activities.staffing.duties.domain.records import Closure, Duty
from services.activities.staffing.duties.operations.duties import get_duty
from services.activities.staffing.duties.operations.following import revise_duty
from shared.ids import command_id
from shared.impacts.domain import Consent
from shared.security.auth import Identity


def close_duty(
    duty_id: str,
    period: tuple[date, date],
    reason: str,
    by: Identity,
    consent: Consent,
    *,
    context: Context,
) -> Closure:
    """Cancel the period's shifts that have not started, and create none in it.

    Raises NoSuchDuty, OutOfScope, ImpactNotConfirmed and the errors of ``check_closure``.
    """
    get_duty(duty_id, by, context)
    first_day, last_day = period
    closure = Closure(
        closure_id=command_id(),
        first_day=first_day.isoformat(),
        last_day=last_day.isoformat(),
        reason=reason,
    )

    def revise(duty: Duty) -> Duty:
        check_closure(duty, first_day, last_day, context.today)
        closures: list[Closure] = [*duty.get("closures", ()), closure]
        closures.sort(key=lambda row: row["first_day"])
        return duty | {"closures": closures}

    revise_duty(duty_id, revise, consent, context)
    return closure


def reopen_duty(
    duty_id: str, closure_id: str, by: Identity, consent: Consent, *, context: Context
) -> None:
    """Call off a closure from today, which restores its shifts with their people.

    Raises NoSuchDuty, OutOfScope, NoSuchClosure, ImpactNotConfirmed.
    """
    get_duty(duty_id, by, context)
    yesterday = (context.today - timedelta(days=1)).isoformat()

    def revise(duty: Duty) -> Duty:
        closure = require_coming_closure(duty, closure_id, context.today)
        closures = [row for row in duty["closures"] if row is not closure]
        if closure["first_day"] <= yesterday:  # the days that have passed were closed
            closures.insert(0, {**closure, "last_day": yesterday})
        return duty | {"closures": closures}

    revise_duty(duty_id, revise, consent, context)


def list_coming_closures(duty: Duty, today: date) -> list[Closure]:
    return [row for row in duty.get("closures", ()) if row["last_day"] >= today.isoformat()]


def require_coming_closure(duty: Duty, closure_id: str, today: date) -> Closure:
    for closure in list_coming_closures(duty, today):
        if closure["closure_id"] == closure_id:
            return closure
    raise NoSuchClosure()
