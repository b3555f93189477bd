"""Access to every route: by role and scope, after dismissal, and for provisional accounts.

``ROUTES`` (access_matrix.py) builds a request about the town 东一镇 for each route, and lists its
allowed callers. A caller ending in "_out" has the role in the other county (西区, not 东区).
``SCOPE_LEVELS`` says whether a role covers a town (镇) or a county (区). Routes in ``REFUSED``
answer even an allowed caller with 422. An entry with ``hides`` admits outsiders but shows them
nothing of the town.

A provisional account set its password with a coordinator's code, and nobody has confirmed its owner
yet. ``open_commands`` returns the POST, PUT, PATCH and DELETE routes that admit it.
``wrongly_admitted`` returns a line for each route that admits a caller it should refuse, then a
summary such as "42 routes"; so a single line means that all routes are guarded.
"""

from collections.abc import Iterator

import pytest

from shared.web import revocation_cache
from tests.integration.shared.provisional import make_provisional_header, open_commands
from tests.integration.shared.route_guards import wrongly_admitted
from tests.integration.volunteers.access_matrix import EVERYBODY, REFUSED, ROUTES, Factory
from tests.integration.volunteers.conftest import VolunteersService, start_service
from tests.support.samples import quick_first

ServiceWithCallers = tuple[VolunteersService, dict[str, str]]
# The quick suite calls every route as a coordinator inside and outside the scope.
CALLERS = sorted(EVERYBODY, key=lambda caller: (not caller.startswith("coordinator"), caller))
SCOPE_LEVELS = {"organiser": "镇", "coordinator": "区", "administrator": "区"}

OPEN_TO_PROVISIONAL = {
    "PUT /api/v1/volunteers/me/password",
    "DELETE /api/v1/sessions",
    "DELETE /api/v1/sessions/<string:session_id>",
    "POST /me/password",
    "POST /me/sessions/end",
    "POST /me/sign-out",
}


@pytest.fixture(scope="module")
def service_with_callers(
    mongo_uri: str, token_keys: tuple[str, str]
) -> Iterator[ServiceWithCallers]:
    """A service with one account per caller in the matrix, and their volunteer numbers."""
    for service in start_service(mongo_uri, token_keys):
        callers = {"public": ""}
        for caller in sorted(EVERYBODY - {"public"}):
            role, _, outside = caller.partition("_")
            # In scope, but not in the same organisation as the matrix's volunteers.
            home = "西一镇" if outside else "东一村"
            response = service.register(home, name="叫" + "东西"[bool(outside)])
            account = response.get_json()
            if role in SCOPE_LEVELS:
                place = {"镇": "一镇", "区": "区"}[SCOPE_LEVELS[role]]
                body = {
                    "volunteer_id": account["volunteer_id"],
                    "role": role,
                    "organisation_id": service.organisation_id(("西" if outside else "东") + place),
                }
                assert service.call("POST", "/grants", "root", json=body).status_code == 201
            callers[caller] = account["number"]
        yield service, callers


@pytest.mark.usefixtures("check_openapi")
@pytest.mark.parametrize("caller", quick_first(2, CALLERS))
@pytest.mark.parametrize("route", sorted(ROUTES))
def test_route_admits_only_its_allowed_callers(
    service_with_callers: ServiceWithCallers, route: str, caller: str
) -> None:
    service, callers = service_with_callers
    entry, method = ROUTES[route], route.split(" ")[0]
    path, request = entry.make(Factory(service))
    if "/return" in path:
        service.call("POST", path.replace("/return", "/suspend"), "root", json={"reason": "x"})
    headers = service.sign_in(callers[caller]) if callers[caller] else {}
    people, own = service.store.people.collection, {"number": callers[caller]}
    before = people.find_one(own) or {"grants": []}
    response = service.call(method, path, headers=headers, **request)
    people.update_one(own, {"$set": {"grants": before["grants"]}})  # an invitation gives a role
    if caller not in entry.allowed:
        assert response.status_code == (403 if headers else 401), response.get_data(as_text=True)
        return
    expected = 422 if route in REFUSED else 200
    assert expected <= response.status_code < expected + 100, response.get_data(as_text=True)
    if entry.hides and caller.endswith("_out"):
        assert service.organisation_id("东一镇") not in response.get_data(as_text=True)


def test_every_route_rejects_callers_without_the_role_and_dismissed_staff(
    service: VolunteersService, token_keys: tuple[str, str]
) -> None:
    [summary] = wrongly_admitted(service.app, token_keys[0], service.clock)
    assert int(summary.split()[0]) > 10


def test_provisional_account_can_use_only_the_listed_commands(
    service: VolunteersService, token_keys: tuple[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(revocation_cache, "RELOAD_SECONDS", 3600)  # some commands revoke the token
    assert (
        open_commands(service.app, make_provisional_header(token_keys[0], service.clock))
        == OPEN_TO_PROVISIONAL
    )
