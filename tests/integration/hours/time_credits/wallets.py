"""Set up volunteers, a team and funded wallets for the time-credit tests."""

from typing import Any

from pymongo.client_session import ClientSession

from services.hours.core.time_credits.domain.journals import (
    TimeCreditJournal,
    build_time_credit_journal,
)
from services.hours.core.time_credits.operations.posting import post_time_credits
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.ids import new_id
from tests.integration.hours.access_matrix.callers import COUNTY, OTHER, PATH, TOWN, VOLUNTEER
from tests.integration.hours.service import AT, HoursService, organisation, person

TEAM = "7" * 24
THIRD = "8" * 24
MINTED = f"minted:{TOWN}:2026-05"
NUMBERS = {VOLUNTEER: "V000001", OTHER: "V000002", THIRD: "V000003"}


def open_office(service: HoursService) -> None:
    """Replicate TEAM, with VOLUNTEER as leader and THIRD as member; OTHER has no team."""
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("湖镇", PATH)
    )
    teams = {VOLUNTEER: [TEAM], THIRD: [TEAM], OTHER: []}
    service.replicate(
        VolunteerRegistered,
        *(person(who, PATH, number=NUMBERS[who], team_ids=teams[who], revision=2) for who in teams),
    )
    service.store.replicas.kept["teams"].keep(
        [{"team_id": TEAM, "name": "湖滨队", "organisation_id": TOWN, "organisation_path": PATH,
          "leader_ids": [VOLUNTEER], "status": "active", "revision": 1}]
    )  # fmt: skip


def fill(service: HoursService, **minutes: int) -> None:
    """Fund wallets without attendances; ``volunteer__<id>=60`` funds "volunteer:<id>"."""
    for name, amount in minutes.items():
        lines = {name.replace("__", ":"): amount, MINTED: -amount}
        post(
            service,
            build_time_credit_journal(f"earn:{new_id()}", "earn", lines, at=AT, refers="x-000"),
        )


def post(service: HoursService, *journals: TimeCreditJournal, **more: Any) -> list[str]:
    """Post journals in a transaction of their own; returns the ids of those written."""

    def write(session: ClientSession) -> list[str]:
        written = post_time_credits(journals, store=service.store, session=session, at=AT, **more)
        return [journal["_id"] for journal in written]

    return service.store.transaction(write)


def wallets(service: HoursService) -> dict[str, int]:
    """Minutes by wallet."""
    rows = service.database["purses"].find({"minutes": {"$exists": True}})
    return {row["_id"]: row["minutes"] for row in rows}
