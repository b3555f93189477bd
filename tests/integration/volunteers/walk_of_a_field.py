"""Run by test_adding_a_field.py on a copy of the source in which volunteers have a ``dialect``.

The new field must appear in forms, the API and events, also for records that predate it.
"""

from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.conftest import VolunteersService


def test_volunteer_sets_and_clears_the_new_field(service: VolunteersService) -> None:
    browser = browser_as(service, "volunteer")
    service.store.people.collection.update_many({}, {"$unset": {"dialect": ""}})
    for value in ("吴语", ""):
        form = form_with(browser.get("/me/contact"), "dialect")
        form["dialect"] = value
        assert ("吴语" in form.submit().follow()) == bool(value)
        assert service.call("GET", "/volunteers/me", "volunteer").json["dialect"] == value
        assert service.events()[-1]["data"]["dialect"] == value
