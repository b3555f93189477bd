"""Whoever owes an acceptance is asked once, and it counts only while its signer could give it.

``asked`` delivers the service's events twice, and returns the recipients of the new requests.
"""

import pytest

from services.activities.core.agreements.operations.requests import recheck_requests
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import GenerationStarted
from tests.integration.activities.agreements.agreements_helpers import call, join, pending, publish
from tests.integration.activities.agreements.requests_helpers import TEENAGER, accept, asked
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.samples import shift_id_of
from tests.integration.activities.scenario import in_parallel


def join_with_consent(service, born=TEENAGER):
    activity, mother = publish(service), service.put_volunteer()
    girl = service.put_volunteer(birth_date=born, guardian_ids=[mother])
    join(service, activity, girl)
    assert asked(service) == sorted([girl, mother])
    accept(service, activity, girl, mother)
    assert (pending(service, activity), asked(service)) == (set(), [])
    return activity, mother, girl


def join_series(service):
    activity, person = publish(service), service.put_volunteer()
    service.post_action(activity, "repeat", {"times": 2, "publish": True})
    path = f"/shifts/{shift_id_of(activity)}/series/sign-ups"
    service.request("POST", path, {"agreement_version": 1}, by=person)
    call(service, activity, "PUT", body={"text": "第二版"})
    assert asked(service) == [person]
    dates = service.store.series.list_activities(activity["activity_id"])
    return person, [{"activity_id": date["_id"]} for date in dates]


def test_one_request_and_one_acceptance_cover_a_series_even_after_its_first_date(service):
    person, (first, *later) = join_series(service)
    row = service.store.own_sign_ups.get_next(person, service.clock.now)
    assert service.request("POST", f"/sign-ups/{row['_id']}/withdraw", {}, by=person).json["start"]
    assert asked(service) == []
    page = browser_for(service, person).get(f"/activities/{first['activity_id']}/agreement")
    page.click("阅读协议").forms["accept"].submit()
    assert [pending(service, date) for date in later] == [set(), set()]


def test_paper_and_its_removal_cover_the_dates_with_its_text(service):
    person, dates = join_series(service)
    call(service, dates[2], "PUT", body={"text": "另一份"})
    assert asked(service) == [person]
    body = {"agreement_version": 2, "volunteer_ids": [person]}
    [signer] = call(service, dates[1], "POST", "/papers", body).json["items"]
    assert [pending(service, date) for date in dates] == [set(), set(), {person}]
    call(service, dates[1], "DELETE", f"/papers/{signer['acceptances'][-1]['acceptance_id']}")
    assert (pending(service, dates[0]), asked(service)) == ({person}, [person])


def test_person_added_by_staff_is_asked_once_by_two_workers_and_across_a_merge(service):
    activity, kept = publish(service), service.put_volunteer()
    person = service.put_volunteer(name="李春", pinyin=["lichun"])
    body = {"people": [{"written": "李春"}], "word": "电话中同意"}
    path = f"/shifts/{shift_id_of(activity)}/entries"
    service.request("POST", path, body, by=service.organiser_headers())
    events = service.publish_events()
    in_parallel(lambda _: service.consume(events), 2)
    assert asked(service) == [person]
    merged = {"status": "left", "merged_into": kept, "merge_chain": [kept]}
    for revision, state in ((2, merged), (3, {"merged_into": None, "merge_chain": []})):
        service.put_volunteer(person, revision=revision, merge_targets=[kept], **state)
        assert asked(service) == []


def test_replaced_guardians_acceptance_lapses_and_the_new_one_is_asked(service):
    (activity, _, girl), aunt = join_with_consent(service), service.put_volunteer()
    service.put_volunteer(girl, revision=2, birth_date=TEENAGER, guardian_ids=[])
    assert (pending(service, activity), asked(service)) == ({girl}, [girl])
    service.put_volunteer(girl, revision=3, birth_date=TEENAGER, guardian_ids=[aunt])
    assert asked(service) == [aunt]
    accept(service, activity, girl, aunt)
    service.clock.advance(days=5)
    service.put_volunteer(girl, revision=4, birth_date=TEENAGER, guardian_ids=[])
    [signer] = call(service, activity, "GET", "/acceptances").json["items"]
    assert [item["is_valid"] for item in signer["acceptances"]] == [False, True]


@pytest.mark.parametrize("cause", ["outdated token", "earlier release"])
def test_former_guardians_acceptance_does_not_count_once_the_activity_is_over(service, cause):
    activity, mother, girl = join_with_consent(service)
    service.put_volunteer(girl, revision=2, birth_date=TEENAGER, guardian_ids=[])
    if cause == "outdated token":
        body = {"agreement_version": 1, "volunteer_ids": [girl]}
        call(
            service,
            activity,
            "POST",
            "/acceptances",
            body,
            service.bearer(mother, child_ids=[girl]),
        )
    else:
        service.store.database["agreement_acceptances"].update_many(
            {}, {"$unset": {"is_lapsed": ""}}
        )
    recheck_requests(context=service.context)
    service.clock.advance(days=5)
    assert pending(service, activity) == {girl}


@pytest.mark.parametrize(
    "change", [{"birth_date": TEENAGER}, {"status": "left", "closed": "deceased"}]
)
def test_acceptance_lapses_with_the_guardian_and_returns_with_a_correction(service, change):
    activity, mother, girl = join_with_consent(service)
    service.put_volunteer(mother, revision=2, **change)
    assert (pending(service, activity), asked(service)) == ({girl}, [girl])
    service.put_volunteer(mother, revision=3, closed=None)
    assert pending(service, activity) == set()


def test_birth_date_corrected_in_either_direction_changes_who_must_accept(service):
    activity, mother, girl = join_with_consent(service)
    service.put_volunteer(girl, revision=2, guardian_ids=[mother])
    assert (pending(service, activity), asked(service)) == ({girl}, [girl])
    accept(service, activity, girl)
    call(service, activity, "POST", "/papers", {"agreement_version": 1, "volunteer_ids": [girl]})
    service.put_volunteer(girl, revision=3, birth_date=TEENAGER, guardian_ids=[])
    assert (pending(service, activity), asked(service)) == ({girl}, [girl])
    page = browser_for(service, girl).get(f"/activities/{activity['activity_id']}/agreement")
    assert main_text(page).count("已失效") == 3


def test_volunteer_who_turns_18_before_the_activity_is_asked_herself(service):
    birthday = service.from_now(days=1).astimezone(service.context.zone)
    activity, _, girl = join_with_consent(service, f"{birthday.year - 18}-{birthday:%m-%d}")
    service.clock.advance(days=1)
    recheck_requests(context=service.context)
    assert (pending(service, activity), asked(service)) == ({girl}, [girl])


def test_undone_claim_voids_only_what_the_claimant_accepted(service):
    activity, person = publish(service), service.put_volunteer()
    join(service, activity, person, agreement_version=1)
    now = format_instant(service.clock.now)
    undo = {"volunteer_id": person, "generation": 7, "not_before": now, "disowned_since": now}
    service.deliver(GenerationStarted, undo)
    assert (pending(service, activity), asked(service)) == ({person}, [person])
    service.clock.advance(hours=1)
    accept(service, activity, person)
    service.deliver(GenerationStarted, undo)
    assert pending(service, activity) == set()
