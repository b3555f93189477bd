"""Nobody can blank an activity's address by registering as a child with the place's name."""

import pytest

from tests.integration.activities.samples import shift_id_of


@pytest.mark.parametrize(
    ("name", "is_listed", "typed", "shown"),
    [
        ("文化礼堂", False, "文化礼堂二楼", "文化礼堂二楼"),
        ("孙小雨", False, "孙小雨家", "一名志愿者家"),
        ("孙小雨", True, "孙小雨的教室", "一名志愿者的教室"),
    ],
)
def test_a_child_who_signs_up_hides_only_her_own_name(service, name, is_listed, typed, shown):
    activity = service.publish_activity(title=typed, address=typed, minimum_age=8)
    born = f"{service.context.today.year - 15}-01-01"
    child_id = service.put_volunteer(name=name, birth_date=born, listed=is_listed)
    service.sign_up(shift_id_of(activity), child_id)
    assert service.store.database["sign_ups"].count_documents({}) == 1
    public = service.request("GET", f"/activities/{activity['activity_id']}").json
    assert (public["title"], public["address"]) == (shown, shown)
