"""One list names the powers that a profile holds in any service.

``service`` is the volunteers service (see conftest.py). "organiser" has a role in the town 东一镇,
and "volunteer" and "stranger" have none.
"""

from services.volunteers.people.operations import has_powers, list_powers
from tests.integration.volunteers.people.test_guardians import link, register_child
from tests.integration.volunteers.teams.test_teams import create_team


def kinds_of(service, account):
    return [power["kind"] for power in list_powers(service.person(account), service.store)]


def test_roles_teams_and_guardian_links_are_powers_while_in_force(service):
    ids = {name: service.person(name)["_id"] for name in ("organiser", "volunteer", "stranger")}
    assert not has_powers(service.person("volunteer"), service.store)
    team = create_team(service, leader_ids=[ids["volunteer"]]).json["team_id"]
    link(service, register_child(service), ids["volunteer"])
    assert kinds_of(service, "organiser") == ["role"]
    assert kinds_of(service, "volunteer") == ["guardian", "team_leader"]
    assert service.store.powers.filter_holders(ids.values()) == {ids["organiser"], ids["volunteer"]}
    service.call("PATCH", f"/teams/{team}", "coordinator", json={"status": "dissolved"})
    assert kinds_of(service, "volunteer") == ["guardian"]
