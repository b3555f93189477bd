"""Every command of the service, repeated after its process died before it could answer."""

from collections.abc import Callable

import pytest

from tests.integration.shared.repeating import (
    KEY,
    Send,
    commands_of,
    die_unanswered,
    state,
    two_tries,
)
from tests.integration.volunteers.access_matrix import Scene
from tests.integration.volunteers.conftest import House
from tests.integration.volunteers.retry_cases import COMMANDS, NEW, SESSION, Bears, refresh, sending
from tests.unit.volunteers.samples import PASSWORD

CASES = [(bears, make) for bears in COMMANDS.values() for make in bears.makes]


@pytest.mark.parametrize(("bears", "make"), CASES, ids=[make.__name__ for _, make in CASES])
def test_a_repeat_gets_the_first_answer(
    house: House, bears: Bears, make: Callable[[Scene], Send]
) -> None:
    send, database = make(Scene(house)), house.store.database
    first, again = two_tries(
        send, database, house.clock, new=bears.new, noted=bears.noted, later=bears.later
    )
    assert again == first


def test_each_command_says_how_it_bears_a_repeat(town_hall: House) -> None:
    assert commands_of(town_hall.app) == set(COMMANDS)


def test_the_same_key_with_another_password_sets_none(house: House) -> None:
    """Bodies with passwords have no fingerprint, by which the key would be refused."""
    who = house.signed_in("volunteer") | KEY
    path, body = "/volunteers/me/password", {"old_password": PASSWORD, "new_password": NEW}
    assert house.call("PUT", path, headers=who, json=body).status_code == 204
    body["new_password"] = "a third one, for snow"
    assert house.call("PUT", path, headers=who, json=body).status_code == 422
    house.sign_in("13900000004", NEW)


def test_a_refresh_is_repeated_only_until_its_answer_is_used(house: House) -> None:
    spent = Scene(house).tokens()
    send = sending(Scene(house), "POST", "/sessions/refresh", json=spent)
    first, again = two_tries(send, house.store.database, house.clock, new=SESSION[:2], later=20)
    assert again == first
    assert send({}).status_code == 401, "without the key a spent token is a stolen one"


def test_a_used_answer_ends_the_repeats_of_a_refresh(house: House) -> None:
    send = refresh(Scene(house))
    following = {"refresh_token": send(KEY).get_json()["refresh_token"]}
    assert house.call("POST", "/sessions/refresh", json=following).status_code == 200
    die_unanswered(house.store.database, house.clock)
    assert send(KEY).status_code == 401
    assert state(house.store.database)["sessions"] == []
