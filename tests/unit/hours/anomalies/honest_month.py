"""An honest month of a town: 12 teams, 240 people, activities by day and in the evening."""

from datetime import datetime, timedelta
from random import Random
from typing import Any

from services.hours.oversight.anomalies.domain.evidence import BACK_ENTRY, CreditRow, Location
from shared.ids import id_from
from tests.unit.hours.attendances import at

COUNTY = id_from("county")
TEAMS, PEOPLE_A_TEAM, DAYS = 12, 20, 30
_VENUES = ((29.45, 119.89), (29.47, 119.92), (29.50, 119.80), (29.39, 119.95))
_STARTS = (6, 8, 9, 14, 19)
_MORE_IN_ONE = 0.3


def credit_row(name: str, came: datetime, left: datetime, **more: Any) -> CreditRow:
    """One credit; ``name`` makes its ids."""
    defaults = CreditRow(
        journal_id=f"{id_from('attendance', name)}-000",
        volunteer_id=id_from("volunteer", name),
        activity_id=id_from("activity", name),
        activity_title="敬老院陪伴",
        organisation_path=f"/{COUNTY}/{id_from('town', '0')}/",
        check_in_at=came,
        check_out_at=left,
        minutes=int((left - came).total_seconds() // 60),
        checked_in_by="qr",
        checked_out_by="qr",
        recorded_by=None,
        approved_by=None,
        at=left + timedelta(minutes=1),
    )
    return defaults._replace(**more)


def honest_month(seed: int) -> list[CreditRow]:
    """Most volunteers scan with their own phone; some share one, are marked on a roll call or are
    back-entered.
    """
    rng = Random(seed)
    rows: list[CreditRow] = []
    for team in range(TEAMS):
        for day in sorted(rng.sample(range(DAYS), 6)):
            rows += _activity(rng, team, day)
    return rows


def _activity(rng: Random, team: int, day: int) -> list[CreditRow]:
    start = at(f"{rng.choice(_STARTS):02d}:00", day)
    venue = Location(*rng.choice(_VENUES), 300)
    near = rng.random() < _MORE_IN_ONE
    return [
        _presence(rng, team, day, who, start, venue, near)
        for who in range(PEOPLE_A_TEAM)
        if rng.random() < 0.7
    ]


def _presence(
    rng: Random, team: int, day: int, who: int, start: datetime, venue: Location, near: bool
) -> CreditRow:
    came = start + timedelta(minutes=rng.randint(-12, 20))
    left = start + timedelta(minutes=rng.randint(110, 175))
    leader = id_from("leader", str(team))
    ways: dict[str, Any] = {}
    device: str | None = f"phone {team} {who // 2 if who < 6 else who}"
    if rng.random() < 0.15:
        ways, device = (
            {"checked_in_by": "roll_call", "checked_out_by": "roll_call", "recorded_by": leader},
            None,
        )
    elif rng.random() < 0.04:
        ways, device = (
            {"checked_in_by": BACK_ENTRY, "checked_out_by": BACK_ENTRY, "recorded_by": leader},
            None,
        )
        ways |= {"approved_by": id_from("secretary"), "at": left + timedelta(days=1)}
    elif near:
        ways = {"checked_in_by": "location", "distance": rng.randint(5, 290)}
        if rng.random() < 0.02:
            ways["distance"] = rng.randint(301, 360)
    return credit_row(
        f"{team}-{day}-{who}",
        came,
        left,
        volunteer_id=id_from("volunteer", str(team), str(who)),
        activity_id=id_from("activity", str(team), str(day)),
        organisation_path=f"/{COUNTY}/{id_from('town', str(team % 3))}/",
        location=venue,
        device=device,
        **ways,
    )
