"""The only parts of a nomination that the public sees: its running notice and its result."""

from datetime import date
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.registers.cases.awards.nominations import NOMINATIONS, last_notice_day
from services.registers.context import Context
from services.registers.domain.awards import MAX_NOMINATIONS, AwardNoticeNotFound
from shared.cases import SYSTEM, CaseRepository, Record
from shared.identity_numbers import redact


class Notice(TypedDict):
    nomination_id: str
    award_id: str
    honour: str
    awarded_by: str
    name: str
    unit: str
    deeds: str
    first_day: date
    last_day: date


def list_notices(
    context: Context, where: Record | None = None, session: ClientSession | None = None
) -> list[Notice]:
    """List the running notices in the order of nomination."""
    cases = CaseRepository(NOMINATIONS, context, session)
    nominations = [*cases.export({**(where or {}), "status": "on_notice"}, by=SYSTEM)]
    award_ids = {nomination["award_id"] for nomination in nominations}
    rounds = {key: context.store.awards.get_round(key, session) for key in award_ids}
    units = context.store.copies.organisations({row["organisation_id"] for row in nominations})
    notices = (
        Notice(
            nomination_id=row["_id"],
            award_id=row["award_id"],
            honour=row["honour"],
            awarded_by=rounds[row["award_id"]]["awarded_by"],
            name=row["name"],
            unit=row["workplace"] or units[row["organisation_id"]]["name"],
            deeds=redact(row["deeds"]),
            first_day=date.fromisoformat(row["notice_from"]),
            last_day=last_notice_day(row, rounds[row["award_id"]], context),
        )
        for row in sorted(nominations, key=lambda row: row["number"])
    )
    return [notice for notice in notices if context.today <= notice["last_day"]]


def get_notice(
    nomination_id: str, context: Context, session: ClientSession | None = None
) -> Notice:
    """Return a running notice. Raises AwardNoticeNotFound."""
    for notice in list_notices(context, {"_id": nomination_id}, session):
        return notice
    raise AwardNoticeNotFound


def list_winners(award_id: str, context: Context) -> list[str]:
    """Name a round's winners who still consent to publication, in the order of nomination."""
    where = {"award_id": award_id, "status": "awarded", "has_consent": True}
    winners = CaseRepository(NOMINATIONS, context).find(where, by=SYSTEM, limit=MAX_NOMINATIONS)
    return [winner["name"] for winner in reversed(winners)]
