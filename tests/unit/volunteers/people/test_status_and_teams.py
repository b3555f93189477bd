"""Rules for a volunteer's status and team membership.

``status_changes(person, step, ...)`` returns the fields to update. ``standings`` is the history of
a person's status, and ``StandingUnfit`` refuses a step that the current status does not allow.
``join`` returns the person's new team ids.
"""

from datetime import UTC, datetime
from functools import partial
from typing import Any

import pytest

from services.volunteers.core.people.domain import volunteers
from services.volunteers.core.teams import domain as teams_domain

NOW = datetime(2026, 11, 21, tzinfo=UTC)


def person(**overrides: Any) -> dict[str, Any]:
    lists: dict[str, Any] = {"team_ids": [], "standings": [], "grants": []}
    return {"_id": "p", "name": "王", "status": "active", **lists, **overrides}


def test_status_changes_are_recorded_and_invalid_ones_refused() -> None:
    suspended = volunteers.status_changes(
        person(), "suspended", by="c", reason="r", at=NOW, today=NOW.date()
    )
    assert suspended["status"] == "suspended"
    assert "grants" not in suspended
    left = volunteers.status_changes(
        person(**suspended), "left", by="p", reason=None, at=NOW, today=NOW.date()
    )
    assert (left["status"], left["grants"], left["password_hash"]) == ("left", [], None)
    returned = volunteers.status_changes(
        person(**left), "returned", by="c", reason=None, at=NOW, today=NOW.date()
    )
    assert [entry["step"] for entry in returned["standings"]] == ["suspended", "left", "returned"]
    for status, step in (("suspended", "suspended"), ("left", "suspended"), ("active", "returned")):
        with pytest.raises(volunteers.StandingUnfit):
            volunteers.status_changes(
                person(status=status), step, by="c", reason=None, at=NOW, today=NOW.date()
            )


def test_team_membership_rules_are_enforced() -> None:
    team = {"_id": "t", "status": "active", "leader_ids": ["p"], "organisation_path": "/a/"}
    join = partial(teams_domain.join, find_dissolved=lambda _: [])
    assert join(team, person(team_ids=["t"])) == ["t"]
    with pytest.raises(teams_domain.LeaderStays):
        teams_domain.leave(team, person(team_ids=["t"]))
    with pytest.raises(teams_domain.NotActive):
        join(team, person(status="suspended"))
    with pytest.raises(teams_domain.TooManyTeams):
        join(team, person(team_ids=[str(n) for n in range(20)]))
    with pytest.raises(teams_domain.TeamDissolved):
        join({**team, "status": "dissolved"}, person())
    with pytest.raises(teams_domain.Outsider):
        teams_domain.check_belongs(team, person(organisation_path="/b/"), in_charge=False)
    assert teams_domain.check_leaders(["a", "b", "a"]) == ["a", "b"]
    with pytest.raises(teams_domain.TooManyLeaders):
        teams_domain.check_leaders([str(n) for n in range(11)])
