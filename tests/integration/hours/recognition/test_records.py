"""Honours, trainings and evaluations (order 67, articles 8 to 11).

Order 67 is the Ministry of Civil Affairs' regulation on volunteer service records and
certificates. The ``shop`` fixture serves only as an API client here: ``shop.request`` calls the
hours API as VOLUNTEER, or with the headers in ``by``: ``shop.officer`` is a county
coordinator's, ``shop.organiser`` a town organiser's. Both belong to the user OFFICER. OTHER and
THIRD are volunteers. PRAISE is an organiser's evaluation; the kind "served" is a beneficiary's.
Today is 21 November 2026.
"""

from datetime import UTC, datetime

import pytest

from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import ELSEWHERE, OTHER, TOWN, VOLUNTEER
from tests.integration.hours.rewards.shop import (
    ACTIVITY,
    OFFICER,
    TRAINING,
    Shop,
    attend,
    replicate_activity,
)
from tests.integration.hours.time_credits.wallets import THIRD
from tests.unit.hours.attendances import at

HONOUR = {"volunteer_id": VOLUNTEER, "title": "优秀志愿者", "date": "2026-11-20"}
PRAISE = {"activity_id": ACTIVITY, "volunteer_id": VOLUNTEER, "kind": "organiser", "score": 5}


def test_article_9_an_honour_has_name_date_and_unit_and_is_shown(shop: Shop) -> None:
    created = shop.request("POST", "honours", HONOUR, by=shop.officer)
    assert created.status_code == 201, created.text
    assert (created.json["unit"], created.json["date"]) == ("湖镇", "2026-11-20")
    shown = {"title": "优秀志愿者", "unit": "湖镇", "date": "2026-11-20"}
    [own] = shop.request("GET", "honours/me").json["items"]
    assert own.items() >= shown.items()
    url = f"honours/{created.json['honour_id']}/revoke"
    assert shop.request("POST", url, {}, by=shop.officer).status_code == 422
    revoked = shop.request("POST", url, {"reason": "重复登记"}, by=shop.officer)
    assert revoked.json["revoked"]["reason"] == "重复登记"
    assert shop.request("POST", url, {"reason": "重复登记"}, by=shop.officer).status_code == 409
    [stored] = shop.request("GET", "honours/me").json["items"]
    assert stored["revoked"]["reason"] == "重复登记"
    assert shop.event_types("honours") == ["honour_awarded", "honour_revoked"]


def test_honour_has_an_optional_level(shop: Shop) -> None:
    created = shop.request("POST", "honours", {**HONOUR, "level": "county"}, by=shop.officer)
    assert (created.status_code, created.json["level"]) == (201, "county")
    wrong = shop.request("POST", "honours", {**HONOUR, "level": "moon"}, by=shop.officer)
    assert wrong.status_code == 422
    plain = shop.request("POST", "honours", {**HONOUR, "title": "好邻居"}, by=shop.officer)
    assert plain.json["level"] is None
    rows = shop.service.database["honours"].find(sort=[("_id", 1)])
    events = {row["title"]: unpack_events(row["outbox"])[0]["data"] for row in rows}
    assert [events[item]["level"] for item in ("优秀志愿者", "好邻居")] == ["county", None]
    assert events["好邻居"]["organisation_path"].endswith(f"/{TOWN}/")


def test_article_8_a_training_is_recorded_for_all_who_took_part(shop: Shop) -> None:
    body = {**TRAINING, "volunteer_ids": [VOLUNTEER, OTHER, VOLUNTEER]}
    created = shop.request("POST", "trainings", body, by=shop.organiser)
    assert [item["volunteer_id"] for item in created.json["items"]] == [VOLUNTEER, OTHER]
    [own] = shop.request("GET", "trainings/me").json["items"]
    named = ("title", "content", "minutes", "unit", "date")
    assert [own[name] for name in named] == [
        "急救培训", "心肺复苏与包扎", 180, "湖镇", "2026-05-03"
    ]  # fmt: skip
    unknown = {**body, "volunteer_ids": [VOLUNTEER, "f" * 24]}
    assert shop.request("POST", "trainings", unknown, by=shop.organiser).status_code == 404
    shop.service.database["people"].update_one(
        {"_id": THIRD}, {"$set": {"organisation_path": f"/{ELSEWHERE}/"}}
    )
    foreign = {**body, "volunteer_ids": [VOLUNTEER, THIRD]}
    assert shop.request("POST", "trainings", foreign, by=shop.organiser).status_code == 403
    assert shop.service.database["trainings"].count_documents({}) == 2


def attend_activity(shop: Shop, day: datetime) -> None:
    replicate_activity(shop.service)
    shop.service.credit(attend(VOLUNTEER))
    shop.service.clock.now = day


def test_articles_10_and_11_the_organiser_and_those_served_evaluate_once_each(shop: Shop) -> None:
    attend_activity(shop, datetime(2026, 5, 18, 15, tzinfo=UTC))
    for body in (PRAISE, {**PRAISE, "kind": "served", "said_by": "张奶奶", "text": "很细心"}):
        created = shop.request("POST", "evaluations", body, by=shop.organiser)
        assert created.status_code == 201, created.text
        # 3 May 2026 is a Sunday; 4 and 5 May are free, Saturday the 9th is worked for them.
        assert (created.json["due"], created.json["late"]) == ("2026-05-18", False)
        assert created.json["date"] == "2026-05-18"
        assert shop.request("POST", "evaluations", body, by=shop.organiser).status_code == 409
    both = shop.request("GET", "evaluations/me").json["items"]
    assert {(item["kind"], item["said_by"]) for item in both} == {
        ("organiser", None),
        ("served", "张奶奶"),
    }
    url = f"evaluations/{both[0]['evaluation_id']}/revoke"
    assert shop.request("POST", url, {"reason": "录错人"}, by=shop.officer).status_code == 200
    again = {**PRAISE, "kind": both[0]["kind"], "said_by": both[0]["said_by"]}
    assert shop.request("POST", "evaluations", again, by=shop.organiser).status_code == 201


def test_after_ten_working_days_an_evaluation_is_marked_as_late(shop: Shop) -> None:
    attend_activity(shop, datetime(2026, 5, 18, 16, tzinfo=UTC))  # midnight in Shanghai
    assert shop.request("POST", "evaluations", PRAISE, by=shop.organiser).json["late"] is True


def test_evaluation_requires_an_ended_activity_and_an_attendance(shop: Shop) -> None:
    attend_activity(shop, at("11:00"))
    soon = shop.request("POST", "evaluations", PRAISE, by=shop.organiser)
    assert (soon.status_code, soon.json["detail"]) == (
        409,
        "You can add an evaluation after the activity has ended.",
    )
    shop.service.clock.now = at("12:00")
    absent = {**PRAISE, "volunteer_id": OTHER}
    assert shop.request("POST", "evaluations", absent, by=shop.organiser).status_code == 409
    shop.service.credit(attend(VOLUNTEER, revision=2, void=True, reason="误记"))
    assert shop.request("POST", "evaluations", PRAISE, by=shop.organiser).status_code == 409


@pytest.mark.parametrize(
    ("path", "wrong", "status"),
    [
        ("honours", {**HONOUR, "date": "2026-11-22"}, 422),
        ("honours", {**HONOUR, "date": "1949-12-31"}, 422),
        ("honours", {**HONOUR, "date": "20.11.2026"}, 422),
        ("honours", {**HONOUR, "volunteer_id": "f" * 24}, 404),
        ("honours", {**HONOUR, "title": ""}, 422),
        ("trainings", {**TRAINING, "volunteer_ids": []}, 422),
        ("trainings", {**TRAINING, "volunteer_ids": [VOLUNTEER], "minutes": -1}, 422),
        ("trainings", {**TRAINING, "volunteer_ids": [VOLUNTEER], "minutes": 1.5}, 422),
        ("trainings", {**TRAINING, "volunteer_ids": [VOLUNTEER], "date": "2027-01-01"}, 422),
        ("trainings", {**TRAINING, "volunteer_ids": [OFFICER]}, 404),
        ("evaluations", {**PRAISE, "score": 6}, 422),
        ("evaluations", {**PRAISE, "score": 0}, 422),
        ("evaluations", {**PRAISE, "kind": "friend"}, 422),
        ("evaluations", {**PRAISE, "kind": "served"}, 422),
        ("evaluations", {**PRAISE, "said_by": "张奶奶"}, 422),
        ("evaluations", {**PRAISE, "activity_id": TOWN}, 404),
        ("evaluations", {**PRAISE, "volunteer_id": OFFICER}, 403),
    ],
)
def test_invalid_record_is_refused_and_not_stored(
    shop: Shop, path: str, wrong: dict[str, object], status: int
) -> None:
    replicate_activity(shop.service)
    assert shop.request("POST", path, wrong, by=shop.officer).status_code == status
    assert shop.service.database[path].count_documents({}) == 0
