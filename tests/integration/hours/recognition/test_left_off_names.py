"""What a volunteer reads about honours and rewards does not name a woman who is left off."""

from shared.replicas.left_off_names import digest_names
from tests.integration.hours.access_matrix.callers import TOWN, VOLUNTEER
from tests.integration.hours.rewards.shop import Shop
from tests.support.left_off import left_off_list


def test_honours_and_rewards_hide_her(shop: Shop) -> None:
    shop.service.store.left_off_names.keep([left_off_list(present=digest_names(["陈丽华"]))])
    honour = {"volunteer_id": VOLUNTEER, "title": "陈丽华服务队之星", "date": "2026-11-20"}
    offer = {"organisation_id": TOWN, "title": "米", "place": "陈丽华家", "minutes": 5, "stock": 3}
    assert shop.request("POST", "honours", honour, by=shop.officer).status_code == 201
    assert shop.request("POST", "offers", offer, by=shop.officer).status_code == 201

    [own] = shop.request("GET", "honours/me").json["items"]
    [shown] = shop.request("GET", "offers").json["items"]

    assert (own["title"], shown["place"]) == ("一名志愿者服务队之星", "一名志愿者家")
