"""Only a coordinator's link puts a child in a guardian's access token."""

from shared.security.tokens import verify

GUARDIAN = {"name": "王芳", "relation": "mother", "phone": "13712345678", "accompanies": True}


def register_child(house):
    return house.register(birth_date="2017-05-01", guardian=GUARDIAN).json["volunteer_id"]


def link(house, child, guardian):
    path = f"/volunteers/{child}/guardians"
    return house.call("POST", path, "root", json={"guardian_id": guardian})


def test_a_matching_name_and_phone_count_only_while_linked(house, token_keys):
    def children(headers):
        token = headers["Authorization"].removeprefix("Bearer ")
        return verify(token, token_keys[1], house.clock.now).child_ids

    child = register_child(house)
    mother = house.register(name="王芳", phone=GUARDIAN["phone"]).json["volunteer_id"]
    assert children(house.sign_in(GUARDIAN["phone"])) == ()
    assert [link(house, child, mother).status_code for _ in range(2)] == [204, 204]
    headers, path = house.sign_in(GUARDIAN["phone"]), f"/volunteers/{child}/guardians"
    assert children(headers) == (child,)
    assert [row["name"] for row in house.call("GET", path, "root").json["items"]] == ["王芳"]
    house.call("DELETE", f"{path}/{mother}", "root")
    house.clock.advance(seconds=5)
    assert house.client.get("/api/v1/volunteers/me", headers=headers).status_code == 401
    assert children(house.sign_in(GUARDIAN["phone"])) == ()


def test_a_link_needs_a_child_an_adult_and_a_third_person(house):
    child, adult = register_child(house), house.register().json["volunteer_id"]
    for pair, problem in (
        ((adult, child), "not-a-child"),
        ((child, child), "guardian-ineligible"),
        ((child, house.who("root")["_id"]), "own-guardian-link"),
    ):
        assert link(house, *pair).json["type"] == f"/problems/{problem}"
