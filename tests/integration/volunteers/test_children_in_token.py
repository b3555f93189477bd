"""A guardian's access token names their children."""

from shared.tokens import verify


def test_both_name_and_phone_must_match(town_hall, token_keys):
    def register_child(name, phone):
        guardian = {"name": name, "relation": "mother", "phone": phone, "accompanies": True}
        return town_hall.register(birth_date="2017-05-01", guardian=guardian).json["volunteer_id"]

    child = register_child("王芳", "137 1234 5678")
    register_child("王兰", "13712345678")
    register_child("王芳", "13712345679")
    town_hall.register(name="王芳", phone="13712345678")
    token = town_hall.sign_in("13712345678")["Authorization"].removeprefix("Bearer ")
    assert verify(token, token_keys[1], town_hall.clock.now).child_ids == (child,)


def test_a_second_account_with_the_guardians_name_and_phone_gets_no_children(town_hall):
    guardian = {"name": "王芳", "relation": "mother", "phone": "13712345678", "accompanies": True}
    town_hall.register(birth_date="2017-05-01", guardian=guardian)
    town_hall.register(name="王芳", phone="13712345678")
    other = town_hall.register(name="王芳", phone="13712345678", password="another long phrase")
    people = town_hall.store.people
    assert people.find_child_ids(people.get(other.json["volunteer_id"])) == ()
