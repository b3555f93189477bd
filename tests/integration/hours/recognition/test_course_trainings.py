"""A passed course automatically becomes a training record (order 67, article 8).

The activities service reports each pass in revisions; ``void`` means that the learner no longer
has enough lessons. ``report`` delivers a revision and returns the record's status ("stands"
means valid). ``decide`` revokes or reinstates the record as a coordinator. ``shop`` serves only
as an API client, signed in as the learner, VOLUNTEER. Order 67 is the Ministry of Civil Affairs'
regulation on volunteer service records and certificates.
"""

from itertools import permutations
from typing import Any

from services.hours.benefits.recognition.store import publish_revocations
from services.hours.consumers import handlers
from shared.contracts.activities_courses import CoursePassed
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from tests.contracts.examples import AT, EXAMPLES
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER
from tests.integration.hours.rewards.shop import Shop


def make_course_event(**more: Any) -> Any:
    data = {**EXAMPLES["activities.course_passed"], "volunteer_id": VOLUNTEER, **more}
    contract = CONTRACTS[CoursePassed.type]
    return new_event(contract, "v", data, event_id=new_id(), at=AT, request_id="r")


def test_passed_course_is_recorded_whatever_the_event_order(shop: Shop) -> None:
    states = [
        make_course_event(),
        make_course_event(revision=2, void=True),
        make_course_event(revision=3, minutes=540, attended=4),
    ]
    handler = handlers(shop.service.context)["hours.keep_training"]
    for order in permutations(states):
        shop.service.database["trainings"].delete_many({})
        assert process_events("hours.keep_training", handler, [*order, *order]) == [Done()] * 6
        [own] = shop.request("GET", "trainings/me").json["items"]
        assert (own["title"], own["minutes"], own["revoked"]) == ("急救培训", 540, None)
        assert own["content"] == "到课4/6节，获得急救证"
    taken = make_course_event(revision=4, void=True)
    process_events("hours.keep_training", handler, [taken])
    [own] = shop.request("GET", "trainings/me").json["items"]
    assert "考勤更正后" in own["revoked"]["reason"]


def report(shop, **state):
    event = make_course_event(
        organisation_id=TOWN, organisation_path=PATH, pass_id="7a" * 12, **state
    )
    process_events(
        "hours.keep_training", handlers(shop.service.context)["hours.keep_training"], [event]
    )
    return shop.request("GET", "trainings/me").json["items"][0]["status"]


def decide(shop, step):
    return shop.request(
        "POST", f"trainings/{'7a' * 12}/{step}", {"reason": "已核实"}, by=shop.officer
    )


def test_coordinators_revocation_survives_new_revisions_until_reinstated(shop):
    report(shop)
    decide(shop, "revoke")
    assert [report(shop, revision=2, void=True), report(shop, revision=3)] == ["revoked"] * 2
    assert decide(shop, "reinstate").json["status"] == "stands"
    assert report(shop, revision=3) == "stands"
    assert shop.event_types("trainings") == ["training_reinstated", "training_revoked"]


def test_reinstating_does_not_pass_a_learner_with_too_few_lessons(shop):
    report(shop)
    decide(shop, "revoke")
    report(shop, revision=2, void=True)
    assert decide(shop, "reinstate").json["status"] == "revoked"
    assert decide(shop, "reinstate").json["type"].endswith("not-revoked")
    assert report(shop, revision=3) == "stands"


def test_the_migration_publishes_an_earlier_revocation_once(shop):
    report(shop)
    decide(shop, "revoke")
    added = dict.fromkeys(("decision", "lapsed", "outbox"), "")
    shop.service.database["trainings"].update_many({}, {"$unset": added})
    for _ in range(2):
        publish_revocations(shop.service.database, lambda *_: None)
    assert shop.event_types("trainings") == ["training_revoked"]
