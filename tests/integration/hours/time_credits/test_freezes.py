"""A wallet that one person has frozen is freed by another one, on whichever road it was frozen."""

from collections.abc import Callable

import pytest
from flask.testing import FlaskClient

from services.hours.time_credits.domain.journals import volunteer_wallet
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, VOLUNTEER
from tests.integration.hours.service import HoursService, organisation, person

Ask = Callable[..., tuple[int, str]]
FIRST, SECOND = "1f" * 12, "2f" * 12


@pytest.fixture
def ask(service: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Ask:
    """Freeze or free her wallet, as somebody with a role somewhere; status and problem."""
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("镇", PATH)
    )
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))

    def asked(step: str, who: str, role: str = "coordinator", path: str = PATH) -> tuple[int, str]:
        url = f"/api/v1/hours/volunteers/{VOLUNTEER}/{step}"
        answer = api.post(url, headers=bearer(who, [(role, path)]), json={"reason": "正在核实"})
        told = answer.get_json().get("type", "")
        return answer.status_code, str(told).removeprefix("/problems/")

    return asked


def is_frozen(service: HoursService) -> bool:
    wallet = service.database["purses"].find_one({"_id": volunteer_wallet(VOLUNTEER)})
    return bool(wallet and wallet.get("frozen"))


@pytest.mark.parametrize(
    ("role", "path"),
    [("coordinator", PATH), ("coordinator", f"/{COUNTY}/"), ("administrator", "/")],
)
def test_person_who_froze_a_wallet_cannot_unfreeze_it(
    ask: Ask, service: HoursService, role: str, path: str
) -> None:
    assert ask("freeze", FIRST)[0] == 200
    assert ask("unfreeze", FIRST, role, path) == (403, "froze-it-herself")
    assert is_frozen(service)


def test_second_person_unfreezes_once_and_the_owner_cannot(ask: Ask, service: HoursService) -> None:
    assert ask("freeze", FIRST)[0] == 200
    assert ask("freeze", SECOND) == (409, "already-frozen")
    assert ask("unfreeze", VOLUNTEER, "administrator", "/") == (403, "own-purse")
    assert ask("unfreeze", SECOND)[0] == 200
    assert not is_frozen(service)
    assert ask("unfreeze", SECOND) == (409, "not-frozen")
