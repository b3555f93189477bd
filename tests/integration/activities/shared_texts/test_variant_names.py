"""A name that is stored in traditional characters is found in simplified ones, and the reverse."""

import pytest

from tests.integration.activities.samples import shift_id_of
from tests.integration.activities.shared_texts.office import collections_with

SPELLINGS = [("孫小麗", "孙小丽"), ("孙小丽", "孫小麗"), ("孫小丽", "孙小麗")]


@pytest.mark.parametrize(("stored", "typed"), SPELLINGS)
def test_a_listed_child_is_hidden_on_the_public_page_and_in_a_bulletin(
    service, office, stored, typed
):
    born = f"{service.context.today.year - 10}-01-01"
    service.put_volunteer(name=stored, birth_date=born, listed=True)
    key = service.publish_activity(title=f"{typed}的画展")["activity_id"]
    assert service.request("GET", f"/activities/{key}").json["title"] == "一名志愿者的画展"
    assert typed not in office.read_bulletin(office.hold(f"{typed}表演。"))["text"]


@pytest.mark.parametrize(("stored", "typed"), SPELLINGS)
def test_an_erasure_removes_her_name_in_other_characters(service, office, stored, typed):
    her_id = service.put_volunteer(name=stored)
    office.leave_off(her_id)
    service.sign_up(shift_id_of(service.publish_activity(title=f"{typed}带队义诊")), her_id)
    office.erase(her_id)
    assert not {"activities", "sign_ups"} & {*collections_with(service, f"{typed}带队")}
