"""What test_new_fields.py runs on a copy of the sources where volunteers have ``dialect``.

As everybody meets it: asked for by the forms, read by the API, told to the other services, and on
records that are older than the field.
"""

from tests.integration.volunteers.browsing import browser_of, form_with
from tests.integration.volunteers.conftest import House


def test_she_says_it_and_takes_it_back(house: House) -> None:
    browser = browser_of(house, "volunteer")
    house.store.people.collection.update_many({}, {"$unset": {"dialect": ""}})
    for typed, shown in (("吴语", "吴语"), ("", "未填写")):
        form = form_with(browser.get("/me/contact"), "dialect")
        form["dialect"] = typed
        assert shown in form.submit().follow()
        assert house.call("GET", "/volunteers/me", "volunteer").json["dialect"] == typed
        assert house.events()[-1]["data"]["dialect"] == typed
