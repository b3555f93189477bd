"""Teams, rewards, evaluations and imported hours hide 陈丽华, who is left off shared lists."""

from datetime import UTC, datetime

import pytest

from services.hours.core.ledger.domain.imported import build_import
from services.hours.reporting.statistics.views import public_figures
from shared.contracts.volunteers import VolunteerRegistered
from shared.ids import id_from
from shared.replicas.left_off_names import digest_names, digest_scoped_names
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER
from tests.integration.hours.rewards.shop import ACTIVITY, Shop, attend, replicate_activity
from tests.integration.hours.service import person
from tests.integration.hours.time_credits.wallets import TEAM
from tests.support.left_off import left_off_list

HER = id_from("left off")


@pytest.fixture(autouse=True)
def leave_her_off(shop: Shop) -> None:
    profile = person(HER, PATH, name="陈丽华", phone="+8613912345678", number="V000009")
    shop.service.replicate(VolunteerRegistered, profile)
    shop.service.store.left_off_names.keep([left_off_list(HER, present=digest_names(["陈丽华"]))])


def test_a_team_that_is_named_after_her(shop: Shop, site) -> None:
    shop.service.database["teams"].update_one({"_id": TEAM}, {"$set": {"name": "陈丽华服务队"}})
    gift = {"minutes": 30, "team_id": TEAM}
    assert shop.request("POST", "currency/donations", gift).status_code == 201
    paths = (f"/hours/currency/teams/{TEAM}", "/hours/currency")
    texts = [site.open().get(path).text for path in paths]
    assert ["陈丽华" in text for text in texts] == [False, False]
    assert all("一名志愿者服务队" in text for text in texts)
    assert shop.request("GET", f"currency/teams/{TEAM}").json["name"] == "一名志愿者服务队"
    [team] = public_figures(shop.service.clock(), store=shop.service.store)["first_teams"]
    assert team["name"] == "一名志愿者服务队"


def test_an_honour_in_the_public_figures(shop: Shop) -> None:
    today = shop.service.clock().date().isoformat()
    honour = {"volunteer_id": VOLUNTEER, "title": "陈丽华服务队之星", "date": today}
    assert shop.request("POST", "honours", honour, by=shop.officer).status_code == 201
    [shown] = public_figures(shop.service.clock(), store=shop.service.store)["honours"]
    assert shown["title"] == "一名志愿者服务队之星"


def test_a_reward_hides_her_phone_and_keeps_that_of_the_shop(shop: Shop) -> None:
    shop.offer(place="电话13912345678，超市13700001111")
    [shown] = shop.request("GET", "offers").json["items"]
    assert shown["place"] == "电话***，超市13700001111"


def test_an_evaluation(shop: Shop) -> None:
    replicate_activity(shop.service)
    shop.service.credit(attend(VOLUNTEER))
    shop.service.clock.now = datetime(2026, 5, 18, tzinfo=UTC)
    body = {"volunteer_id": VOLUNTEER, "activity_id": ACTIVITY, "kind": "served", "score": 5}
    body |= {"said_by": "陈丽华", "text": "陈丽华说很细心"}
    assert shop.request("POST", "evaluations", body, by=shop.organiser).status_code == 201
    [own] = shop.request("GET", "evaluations/me").json["items"]
    assert (own["said_by"], own["text"]) == ("一名志愿者", "一名志愿者说很细心")


def test_imported_hours(shop: Shop) -> None:
    decision = {"volunteer_id": VOLUNTEER, "organisation_path": PATH, "organisation_id": TOWN}
    decision |= {"import_id": "i", "submitted_by": "a", "approved_by": "b"}
    row = {"key": "1", "date": "2025-03-04", "minutes": 60, "honorary": False}
    row |= {"title": "陈丽华课堂", "source": "陈丽华的台账"}
    credit = build_import(
        id_from("imported"), decision, row, shop.service.clock(), shop.service.context.zone
    )
    shop.service.database["journals"].insert_one(dict(credit))
    [own] = shop.request("GET", "hours/me/statement").json["imported"]
    assert (own["title"], own["source"]) == ("一名志愿者课堂", "一名志愿者的台账")


def test_her_own_organisation_hides_a_name_that_is_a_word(shop: Shop) -> None:
    choice = {"is_left_off": True, "revision": 1, "is_own": True}
    for name, path in (("高兴", PATH), ("方便", "/elsewhere/")):
        profile = person(id_from(name), path, name=name, number=name, name_choice=choice)
        shop.service.replicate(VolunteerRegistered, profile)
    shop.offer(place="找高兴领方便面")
    [shown] = shop.request("GET", "offers").json["items"]
    assert shown["place"] == "找一名志愿者领方便面"


@pytest.mark.parametrize("field", ["present", "erased"])
@pytest.mark.parametrize(("scope_id", "is_hidden"), [(ACTIVITY, True), (TOWN, True), ("x", False)])
def test_a_name_that_is_a_word_is_hidden_where_the_list_says(shop, field, scope_id, is_hidden):
    digests = digest_scoped_names(["高兴"], ["elsewhere", scope_id])
    shop.service.store.left_off_names.keep([left_off_list(revision=2, **{field: digests})])
    replicate_activity(shop.service, title="高兴带队")
    shop.service.credit(attend(VOLUNTEER, activity_title="高兴领唱"))  # renamed since
    assert ("高兴" not in str(shop.request("GET", "hours/me/statement").json)) is is_hidden
    # A certificate's line has the title, but not the activity's id.
    text_filter = shop.service.store.build_filter(["高兴带队"], {TOWN}, shop.service.context.today)
    assert text_filter.censor.hides("高兴") is is_hidden
