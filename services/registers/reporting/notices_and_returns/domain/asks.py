"""Rules for what a notice may ask, of whom and by when.

``Asks`` holds the request: ``indicators`` for the period from ``first`` to ``last``, a table's
``columns``, a file, or a work ``report``. The first three are entered in one form (``has_form``),
and a report cannot be combined with them. Days are ISO strings.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date

from services.registers.core.figures.domain.figures import Period, PeriodTurned, period_of
from services.registers.core.figures.domain.indicators import Indicator
from services.registers.core.figures.domain.privacy import could_identify_people
from services.registers.reporting.notices_and_returns.domain import errors
from services.registers.reporting.notices_and_returns.domain.records import (
    MAX_RECIPIENTS,
    Asks,
    has_form,
)
from shared.replicas.records import OrganisationReplica
from shared.time.periods import first_day, last_day, likely_months

# An audience is the organisations directly below, all of one level, or a chosen list.
CHILDREN = "children"
CHOSEN = "chosen"
LEVELS = ("county", "town", "village", "grid", "unit")
AUDIENCES = (CHILDREN, *LEVELS, CHOSEN)


def validate_asks(asks: Asks, usable: Mapping[str, Indicator]) -> None:
    """Raise the first reason why a notice cannot ask this."""
    if asks["report"] and has_form(asks):
        raise errors.ReportAskedWithMore(field="report")
    for name, count in Counter(column["name"] for column in asks["columns"]).items():
        if count > 1:
            raise errors.ColumnRepeated(field="columns", name=name)
    if not asks["indicators"]:
        return
    if any(key not in usable for key in asks["indicators"]):
        raise errors.IndicatorNotUsable(field="indicators")
    if not (asks["first"] and asks["last"]):
        raise errors.PeriodMissing(field="last" if asks["first"] else "first")
    period = period_asked(asks)
    if period.last < period.first:
        raise PeriodTurned(field="last")
    if period.first[:4] != period.last[:4]:
        raise errors.PeriodSpansYears(field="last")
    is_confidential = any(usable[key].confidential for key in asks["indicators"])
    # Answers for shorter periods could reveal when a single case arose.
    if is_confidential and not period.is_whole_half_years:
        raise errors.PeriodTooShort(field="last")


def period_asked(asks: Asks) -> Period:
    return Period(asks["first"] or "", asks["last"] or "")


def find_reported_period(asks: Asks, sent_on: date) -> Period | None:
    """Return the period whose hours an answer may state, if any.

    A file may be the table of hours, of the month that was being reported when the notice was sent.
    """
    if asks["first"] and asks["last"]:
        return period_asked(asks)
    if report := asks["report"]:
        return period_of(report["year"], report["half"])
    if asks["needs_file"]:
        month = likely_months(sent_on)[0]
        return Period(str(first_day(month)), str(last_day(month)))
    return None


def with_parts(keys: Sequence[str], usable: Mapping[str, Indicator]) -> list[str]:
    """Put each ratio's parts before it, because those are what recipients enter.

    The parts are its numerator and denominator. Any other indicator is its own only part.
    """
    return [*dict.fromkeys(part for key in keys for part in (*usable[key].parts, key))]


def asked_of(
    organisation: OrganisationReplica, indicators: Sequence[Indicator], threshold: int
) -> list[Indicator]:
    """Leave out confidential indicators where a small value could identify people.

    Hiding such a value would not do: its town knows the total and the other parts.
    """
    # Test the worst case, one person. That is too few at any level below a town.
    is_small = could_identify_people(1, organisation.get("level", ""), threshold)
    return [item for item in indicators if not (is_small and item.confidential)]


def select_recipients(
    below: Sequence[OrganisationReplica], sender_id: str, audience: str, chosen: Sequence[str]
) -> list[OrganisationReplica]:
    """Select among the active organisations below the sender. Raises if that is not possible."""
    if audience != CHOSEN and chosen:
        raise errors.RecipientsUnclear(field="audience")
    wanted = {*chosen}
    if wanted - {row["_id"] for row in below}:
        raise errors.RecipientNotBelow(field="organisation_ids")
    recipients = [
        row
        for row in below
        if row["_id"] in wanted
        or row.get("level") == audience
        or (audience == CHILDREN and row["path"].endswith(f"/{sender_id}/{row['_id']}/"))
    ]
    if len(recipients) > MAX_RECIPIENTS:
        raise errors.TooManyRecipients(field="audience", limit=MAX_RECIPIENTS)
    return recipients


def validate_due(due: str, today: str, own_due: str | None = None) -> None:
    """Require a day from today on, and within the sender's own due day unless that has passed."""
    if due < today:
        raise errors.DueDayPassed(field="due")
    if own_due and today <= own_due < due:
        raise errors.DueDayTooLate(field="due", day=own_due)
