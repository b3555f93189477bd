"""A frozen wallet can be unfrozen only by a second person.

A frozen wallet cannot spend its time credits. The wallet is VOLUNTEER's; FIRST and SECOND are
staff. ``post_step(step, who, role, scope)`` acts by default as a town coordinator, and returns
(status, problem type).
"""

from collections.abc import Callable

import pytest
from flask.testing import FlaskClient

from services.hours.core.time_credits.domain.journals import volunteer_wallet
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, VOLUNTEER
from tests.integration.hours.service import HoursService, organisation, person

PostStep = Callable[..., tuple[int, str]]
FIRST, SECOND = "1f" * 12, "2f" * 12


@pytest.fixture
def post_step(
    service: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]
) -> PostStep:
    """Return a function that freezes or unfreezes the wallet, giving status and problem type."""
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("镇", PATH)
    )
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))

    def post(step: str, who: str, role: str = "coordinator", path: str = PATH) -> tuple[int, str]:
        url = f"/api/v1/hours/volunteers/{VOLUNTEER}/{step}"
        response = api.post(url, headers=bearer(who, [(role, path)]), json={"reason": "正在核实"})
        problem_type = response.get_json().get("type", "")
        return response.status_code, str(problem_type).removeprefix("/problems/")

    return post


def is_frozen(service: HoursService) -> bool:
    wallet = service.database["purses"].find_one({"_id": volunteer_wallet(VOLUNTEER)})
    return bool(wallet and wallet.get("frozen"))


@pytest.mark.parametrize(
    ("role", "path"),
    [("coordinator", PATH), ("coordinator", f"/{COUNTY}/"), ("administrator", "/")],
)
def test_person_who_froze_a_wallet_cannot_unfreeze_it(
    post_step: PostStep, service: HoursService, role: str, path: str
) -> None:
    assert post_step("freeze", FIRST)[0] == 200
    assert post_step("unfreeze", FIRST, role, path) == (403, "froze-it-herself")
    assert is_frozen(service)


def test_second_person_unfreezes_once_and_the_owner_cannot(
    post_step: PostStep, service: HoursService
) -> None:
    assert post_step("freeze", FIRST)[0] == 200
    assert post_step("freeze", SECOND) == (409, "already-frozen")
    assert post_step("unfreeze", VOLUNTEER, "administrator", "/") == (403, "own-purse")
    assert post_step("unfreeze", SECOND)[0] == 200
    assert not is_frozen(service)
    assert post_step("unfreeze", SECOND) == (409, "not-frozen")
