"""Stars: by the rules of each organisation, by themselves or on application."""

from tests.integration.hours.access_matrix.callers import TOWN, VOLUNTEER
from tests.integration.hours.rewards.shop import Shop, attend, rule

ASK = {"stars": [60, 120], "stars_on_application": True}


def star(shop: Shop) -> tuple[int, int | None]:
    mine = shop.request("GET", "hours/me").json
    return mine["star"], mine["may_apply_for"]


def test_an_organisation_has_its_own_thresholds(shop: Shop) -> None:
    rule(shop.service, stars=[60, 120])
    shop.service.credit(attend(VOLUNTEER))
    assert star(shop) == (2, None)
    told = shop.service.events("star_reached")
    assert [one["data"]["star"] for one in told] == [1, 2]
    refused = shop.request("POST", "stars/applications")
    assert (refused.status_code, "automatically" in refused.json["detail"]) == (409, True)


def test_star_on_application_is_awarded_only_when_granted(shop: Shop) -> None:
    rule(shop.service, **ASK)
    assert shop.request("POST", "stars/applications").status_code == 409  # nothing served yet
    shop.service.credit(attend(VOLUNTEER))
    assert shop.service.events("star_reached") == []
    assert star(shop) == (0, 2)
    made = shop.request("POST", "stars/applications").json
    assert (made["star"], made["minutes"], made["status"]) == (2, 148, "open")
    again = shop.request("POST", "stars/applications").json
    assert again["application_id"] == made["application_id"]
    road = f"stars/applications?organisation_id={TOWN}"
    assert len(shop.request("GET", road, by=shop.officer).json["items"]) == 1
    granted = shop.request(
        "POST",
        f"stars/applications/{made['application_id']}/decide",
        {"verdict": "granted"},
        by=shop.officer,
    )
    assert granted.json["status"] == "granted"
    assert star(shop) == (2, None)
    assert shop.told("star_applications") == ["star_reached"]
    assert shop.request("POST", "stars/applications").status_code == 409
    assert shop.request("GET", road, by=shop.officer).json["items"] == []


def test_declining_requires_a_reason_and_applicants_cannot_decide(shop: Shop) -> None:
    rule(shop.service, **ASK)
    shop.service.credit(attend(VOLUNTEER))
    key = shop.request("POST", "stars/applications").json["application_id"]
    road = f"stars/applications/{key}/decide"
    own = shop.bearer(VOLUNTEER, [("coordinator", "/")], "en")
    assert shop.request("POST", road, {"verdict": "granted"}, by=own).status_code == 403
    no = {"verdict": "declined"}
    assert shop.request("POST", road, no, by=shop.officer).status_code == 422
    done = shop.request("POST", road, {**no, "reason": "材料不全"}, by=shop.officer)
    assert done.json["decision"]["reason"] == "材料不全"
    assert shop.request("POST", road, {**no, "reason": "再次"}, by=shop.officer).status_code == 409
    assert star(shop) == (0, 2)
    assert shop.told("star_applications") == ["star_declined"]
    assert shop.request("POST", "stars/applications").json["application_id"] != key


def test_star_is_lost_when_its_hours_are_voided(shop: Shop) -> None:
    rule(shop.service, **ASK)
    shop.service.credit(attend(VOLUNTEER))
    key = shop.request("POST", "stars/applications").json["application_id"]
    shop.request(
        "POST", f"stars/applications/{key}/decide", {"verdict": "granted"}, by=shop.officer
    )
    shop.service.credit(attend(VOLUNTEER, revision=2, void=True, reason="误记"))
    assert star(shop) == (0, None)
