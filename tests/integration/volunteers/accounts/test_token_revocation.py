"""Access tokens end with the powers they tell of, not a quarter of an hour later."""

from typing import Any

import pytest

from services.volunteers.accounts.store.passwords import Passwords
from tests.integration.volunteers.conftest import House
from tests.unit.volunteers.samples import PASSWORD

NEW = "mei gui hua kai 8 duo"


def session(house: House, role: str) -> tuple[dict[str, str], str]:
    """Headers and refresh token of a sign-in of her own."""
    sent = {"phone": house.who(role)["phone"], "password": PASSWORD}
    told = house.client.post("/api/v1/sessions", json=sent).get_json()
    return {"Authorization": f"Bearer {told['access_token']}"}, told["refresh_token"]


def reads(house: House, headers: dict[str, str]) -> int:
    status: int = house.client.get("/api/v1/volunteers/me", headers=headers).status_code
    return status


def end(house: House, how: str, headers: dict[str, str], refresh: str) -> Any:
    her = house.who("organiser")["_id"]
    if how == "password":
        sent = {"old_password": PASSWORD, "new_password": NEW}
        return house.client.put("/api/v1/volunteers/me/password", json=sent, headers=headers)
    if how == "signed out":
        return house.call("DELETE", "/sessions/current", json={"refresh_token": refresh})
    if how == "everywhere":
        return house.client.delete("/api/v1/sessions", headers=headers)
    if how == "dismissed":
        path = f"/grants/{her}/organiser/{house.org('东一镇')}"
        return house.call("DELETE", path, "coordinator")
    return house.call("POST", f"/volunteers/{her}/{how}", "coordinator", json={"reason": "查"})


@pytest.mark.parametrize(
    "how", ["password", "signed out", "everywhere", "dismissed", "suspend", "leave"]
)
def test_her_old_token_is_over_at_once(house: House, how: str) -> None:
    headers, refresh = session(house, "organiser")
    assert reads(house, headers) == 200
    house.clock.advance(seconds=1)
    assert end(house, how, headers, refresh).status_code < 300
    assert reads(house, headers) == 401
    [told] = [one["data"] for one in house.events() if one["type"] == "volunteers.access_ended"]
    assert told["volunteer_id"] == house.who("organiser")["_id"]


def test_who_signs_in_the_same_moment_is_let_in(house: House) -> None:
    headers, refresh = session(house, "organiser")
    end(house, "everywhere", headers, refresh)
    assert reads(house, session(house, "organiser")[0]) == 200


def test_signing_out_here_leaves_her_other_phone_alone(house: House) -> None:
    (here, refresh), (there, _) = session(house, "organiser"), session(house, "organiser")
    end(house, "signed out", here, refresh)
    assert (reads(house, here), reads(house, there)) == (401, 200)


def test_a_dismissal_leaves_her_signed_in_without_the_role(house: House) -> None:
    headers, refresh = session(house, "organiser")
    end(house, "dismissed", headers, refresh)
    renewed = house.call("POST", "/sessions/refresh", json={"refresh_token": refresh}).get_json()
    mine = {"Authorization": f"Bearer {renewed['access_token']}"}
    assert reads(house, mine) == 200
    teams = house.client.get("/api/v1/grants", headers=mine)
    assert teams.status_code == 403


def test_a_sign_in_beside_a_change_of_password_is_none(
    house: House, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Whoever has the old password signs in while the owner changes it."""
    headers, refresh = session(house, "organiser")
    compare = Passwords.verify

    def slowly(self: Passwords, password: str, stored: str | None) -> bool:
        monkeypatch.setattr(Passwords, "verify", compare)
        found = compare(self, password, stored)
        assert end(house, "password", headers, refresh).status_code == 204
        return found

    monkeypatch.setattr(Passwords, "verify", slowly)
    sent = {"phone": house.who("organiser")["phone"], "password": PASSWORD}
    assert house.call("POST", "/sessions", json=sent).status_code == 401
    assert house.store.sessions.collection.count_documents({}) == 0
