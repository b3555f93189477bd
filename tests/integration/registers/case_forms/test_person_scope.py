"""Fields that name a person accept only people within the caller's scope.

Each test runs for a venue's keeper and for a plan item's owner. STRANGER (赵敏, number V14) belongs
to an organisation outside the caller's. ``api(method, path, body, grants)`` calls as USER_ID, by
default an organiser of the village (see office_records.py).
"""

import pytest

from shared.contracts import volunteers
from tests.integration.registers.office_records import (
    ELSEWHERE,
    PLACE,
    TASK,
    USER_ID,
    api,
    organisation_tree,
)
from tests.unit.registers.sample_events import VILLAGE_PATH, event

__all__ = ["api", "organisation_tree"]
STRANGER = "5" * 24
pytestmark = pytest.mark.parametrize(
    ("path", "body", "field"), [("places", PLACE, "keeper_id"), ("tasks", TASK, "owner_id")]
)


@pytest.fixture(autouse=True)
def stranger(deliver):
    person = {"volunteer_id": STRANGER, "name": "赵敏", "number": "V14"}
    deliver([event(volunteers.VolunteerRegistered, **person, organisation_path=ELSEWHERE)])


def test_api_refuses_strangers_like_unknown_ids(api, store, path, body, field):
    key = api("POST", path, body).json[f"{path[:-1]}_id"]
    before = list(store.database[path].find())
    changes = {name: value for name, value in body.items() if name != "organisation_id"}
    for method, url, values in (("POST", path, body), ("PUT", f"{path}/{key}", changes)):
        for person_id in (STRANGER, "9" * 24):
            response = api(method, url, {**values, field: person_id})
            assert response.status_code == 422
            assert response.json["type"] == "/problems/unknown-person"
    assert list(store.database[path].find()) == before


def test_page_refuses_a_strangers_number(app, visitor, path, body, field):
    form = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)]).get(f"/desk/{path}/new").forms[0]
    for name, value in {**body, field: "V14"}.items():
        if name not in ("point", "radius", "sign"):
            form[name] = str(value)
    page = form.submit(status=422)
    assert page.html.select(f"#e-{field}")
    assert "赵敏" not in page.text


def test_a_person_named_by_a_superior_stays_through_an_edit(api, app, visitor, path, body, field):
    wider = [("organiser", VILLAGE_PATH), ("organiser", ELSEWHERE)]
    key = api("POST", path, {**body, field: STRANGER}, wider).json[f"{path[:-1]}_id"]
    form = (
        visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
        .get(f"/desk/{path}/{key}/change")
        .forms[0]
    )
    form["title"] = "新名称"
    form.submit(status=303)
    assert api("GET", f"{path}/{key}").json[field] == STRANGER


def test_the_form_shows_a_name_unless_it_is_shared(api, app, visitor, deliver, path, body, field):
    wider = [("organiser", VILLAGE_PATH), ("organiser", ELSEWHERE)]
    key = api("POST", path, {**body, field: STRANGER}, wider).json[f"{path[:-1]}_id"]
    browser = visitor(app, USER_ID, wider)
    form = browser.get(f"/desk/{path}/{key}/change").forms[0]
    assert form[field].value == "赵敏"
    form.submit(status=303)

    namesake = {"volunteer_id": "6" * 24, "name": "赵敏", "number": "V15"}
    deliver([event(volunteers.VolunteerRegistered, **namesake, organisation_path=ELSEWHERE)])
    assert browser.get(f"/desk/{path}/{key}/change").forms[0][field].value == "V14"
