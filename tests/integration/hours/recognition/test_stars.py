"""Stars follow each organisation's thresholds, automatically or on application.

A star is a rating that a volunteer reaches by hours served. The ``stars`` rule lists the
thresholds in minutes, and ``attend`` builds an attendance of 148 minutes. ``star`` returns
VOLUNTEER's (current star, star that can be applied for). The ``shop`` fixture serves only as an
API client here: ``shop.request`` calls the hours API as VOLUNTEER, or with the headers in
``by``: ``shop.officer`` is a county coordinator's, ``shop.organiser`` a town organiser's.
"""

from tests.integration.hours.access_matrix.callers import TOWN, VOLUNTEER
from tests.integration.hours.rewards.shop import Shop, attend, set_rules

ON_APPLICATION = {"stars": [60, 120], "stars_on_application": True}


def star(shop: Shop) -> tuple[int, int | None]:
    own = shop.request("GET", "hours/me").json
    return own["star"], own["may_apply_for"]


def test_an_organisation_has_its_own_thresholds(shop: Shop) -> None:
    set_rules(shop.service, stars=[60, 120])
    shop.service.credit(attend(VOLUNTEER))
    assert star(shop) == (2, None)
    published = shop.service.events("star_reached")
    assert [event["data"]["star"] for event in published] == [1, 2]
    refused = shop.request("POST", "stars/applications")
    assert (refused.status_code, "automatically" in refused.json["detail"]) == (409, True)


def test_star_on_application_is_awarded_only_when_granted(shop: Shop) -> None:
    set_rules(shop.service, **ON_APPLICATION)
    assert shop.request("POST", "stars/applications").status_code == 409  # nothing served yet
    shop.service.credit(attend(VOLUNTEER))
    assert shop.service.events("star_reached") == []
    assert star(shop) == (0, 2)
    created = shop.request("POST", "stars/applications").json
    assert (created["star"], created["minutes"], created["status"]) == (2, 148, "open")
    again = shop.request("POST", "stars/applications").json
    assert again["application_id"] == created["application_id"]
    url = f"stars/applications?organisation_id={TOWN}"
    assert len(shop.request("GET", url, by=shop.officer).json["items"]) == 1
    granted = shop.request(
        "POST",
        f"stars/applications/{created['application_id']}/decide",
        {"verdict": "granted"},
        by=shop.officer,
    )
    assert granted.json["status"] == "granted"
    assert star(shop) == (2, None)
    assert shop.event_types("star_applications") == ["star_reached"]
    assert shop.request("POST", "stars/applications").status_code == 409
    assert shop.request("GET", url, by=shop.officer).json["items"] == []


def test_declining_requires_a_reason_and_applicants_cannot_decide(shop: Shop) -> None:
    set_rules(shop.service, **ON_APPLICATION)
    shop.service.credit(attend(VOLUNTEER))
    application_id = shop.request("POST", "stars/applications").json["application_id"]
    url = f"stars/applications/{application_id}/decide"
    own = shop.bearer(VOLUNTEER, [("coordinator", "/")], "en")
    assert shop.request("POST", url, {"verdict": "granted"}, by=own).status_code == 403
    no = {"verdict": "declined"}
    assert shop.request("POST", url, no, by=shop.officer).status_code == 422
    done = shop.request("POST", url, {**no, "reason": "材料不全"}, by=shop.officer)
    assert done.json["decision"]["reason"] == "材料不全"
    assert shop.request("POST", url, {**no, "reason": "再次"}, by=shop.officer).status_code == 409
    assert star(shop) == (0, 2)
    assert shop.event_types("star_applications") == ["star_declined"]
    assert shop.request("POST", "stars/applications").json["application_id"] != application_id


def test_star_is_lost_when_its_hours_are_voided(shop: Shop) -> None:
    set_rules(shop.service, **ON_APPLICATION)
    shop.service.credit(attend(VOLUNTEER))
    application_id = shop.request("POST", "stars/applications").json["application_id"]
    shop.request(
        "POST",
        f"stars/applications/{application_id}/decide",
        {"verdict": "granted"},
        by=shop.officer,
    )
    shop.service.credit(attend(VOLUNTEER, revision=2, void=True, reason="误记"))
    assert star(shop) == (0, None)
