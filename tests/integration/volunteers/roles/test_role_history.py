"""The role history is append-only, and superiors can audit how a role was used.

``grant_role_as`` and ``revoke_role_as`` take (service, acting account, target account, role,
organisation).

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "administrator" (of the county 东区), "coordinator" (of the county 东区),
"organiser" (of the town 东一镇) and "volunteer" (王小芳, in the town 东一镇). The third argument of
``call`` is the account that sends the request.
"""

from typing import Any

from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.roles.grants_helpers import grant_role_as, revoke_role_as


def history(service: VolunteersService, of: str) -> list[tuple[str, str, str | None]]:
    """Return the account's role history as ("given" or "taken", role, id of who did it)."""
    profile = service.call("GET", f"/volunteers/{service.person(of)['_id']}", "root").get_json()
    return [(entry["step"], entry["role"], entry["by"]) for entry in profile["role_history"]]


def uses(service: VolunteersService, of: str, by: str) -> Any:
    """Request, as the account ``by``, the log of whose data the account ``of`` has accessed."""
    return service.call("GET", f"/grants/{service.person(of)['_id']}/uses", by)


def test_history_records_who_granted_and_revoked(service: VolunteersService) -> None:
    granter, revoker = service.person("coordinator")["_id"], service.person("administrator")["_id"]
    assert history(service, "organiser") == [("given", "organiser", None)]
    grant_role_as(service, "coordinator", "volunteer", "organiser", "东一镇")
    revoke_role_as(service, "administrator", "volunteer", "organiser", "东一镇")
    first = [("given", "organiser", granter), ("taken", "organiser", revoker)]
    assert history(service, "volunteer") == first
    grant_role_as(service, "administrator", "volunteer", "coordinator", "东一镇")
    path = f"/volunteers/{service.person('volunteer')['_id']}/leave"
    assert service.call("POST", path, "administrator", json={}).status_code == 200
    again = [("given", "coordinator", revoker), ("taken", "coordinator", revoker)]
    assert history(service, "volunteer") == first + again


def test_role_that_predates_the_history_is_recorded_when_revoked(
    service: VolunteersService,
) -> None:
    revoke_role_as(service, "coordinator", "organiser", "organiser", "东一镇")
    steps = [
        ("given", "organiser", None),
        ("taken", "organiser", service.person("coordinator")["_id"]),
    ]
    assert history(service, "organiser") == steps


def test_coordinators_reads_are_visible_to_her_and_her_superiors(
    service: VolunteersService,
) -> None:
    person_id = service.person("volunteer")["_id"]
    service.call("GET", f"/volunteers/{person_id}", "coordinator")
    [entry] = uses(service, "coordinator", "administrator").get_json()["items"]
    assert (entry["what"], entry["whom"]) == (
        "details",
        [{"volunteer_id": person_id, "name": "王小芳"}],
    )
    assert uses(service, "administrator", "coordinator").status_code == 403
    assert uses(service, "coordinator", "coordinator").status_code == 200, "her own"


def test_audit_counts_volunteers_outside_the_scope_without_naming_them(
    service: VolunteersService,
) -> None:
    grant_role_as(service, "root", "coordinator", "coordinator", "西区")
    service.call("GET", f"/volunteers/{service.person('stranger')['_id']}", "coordinator")
    revoke_role_as(service, "root", "coordinator", "coordinator", "西区")
    [entry] = uses(service, "coordinator", "administrator").get_json()["items"]
    assert (entry["whom"], entry["others"]) == ([], 1)
