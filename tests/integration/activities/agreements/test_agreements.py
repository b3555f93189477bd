"""A service agreement is accepted by the volunteer, her guardian or on paper, and by nobody else.

``publish`` creates an activity whose agreement has the text "第一版". ``accepted`` returns each
person's (version, method) pairs, and ``pending`` the people whom the roster flags.
"""

from services.activities.workspace.annual_archives.views import _content
from tests.integration.activities.agreements.agreements_helpers import call, join, pending, publish
from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.samples import (
    make_family,
    problem_type,
    shift_id_of,
)


def accepted(service, activity):
    return {
        row["volunteer_id"]: [(item["version"], item["method"]) for item in row["acceptances"]]
        for row in call(service, activity, "GET", "/acceptances").json["items"]
    }


def test_sign_up_without_the_current_version_is_refused_and_writes_nothing(service):
    activity, person = publish(service), service.put_volunteer()
    call(service, activity, "PUT", body={"text": "第二版"})
    assert problem_type(join(service, activity, person)) == "agreement-not-accepted"
    stale = join(service, activity, person, agreement_version=1)
    assert problem_type(stale) == "agreement-changed"
    assert (service.sign_ups(), accepted(service, activity)) == ([], {})


def test_guardian_accepts_for_her_children_and_a_child_cannot(service):
    activity, (mother, first, second) = publish(service), make_family(service)
    guardian = service.bearer(mother, child_ids=[first, second])
    join(service, activity, guardian, agreement_version=1, child_ids=[first])
    assert join(service, activity, second, agreement_version=1).status_code == 201
    body = {"agreement_version": 1, "volunteer_ids": [second]}
    own = call(service, activity, "POST", "/acceptances", body, second)
    assert problem_type(own) == "guardian-must-accept"
    stranger = call(service, activity, "POST", "/acceptances", body, service.put_volunteer())
    assert problem_type(stranger) == "not-your-child"
    assert pending(service, activity) == {second}
    call(service, activity, "POST", "/acceptances", body, guardian)
    by_guardian = [(1, "guardian")]
    expected = {mother: [(1, "self")], first: by_guardian, second: by_guardian}
    assert accepted(service, activity) == expected


def test_new_version_asks_again_and_the_archive_keeps_both(service):
    activity, person = publish(service), service.put_volunteer()
    sign_up_id = join(service, activity, person, agreement_version=1).json["sign_up_id"]
    service.publish_events()
    for _ in range(2):
        call(service, activity, "PUT", body={"text": "第二版"})
    [event] = service.publish_events()
    assert (event["data"]["volunteer_id"], event["data"]["agreement_version"]) == (person, 2)
    assert pending(service, activity) == {person}
    page = browser_for(service, person).get(f"/my/shifts/{sign_up_id}").click("阅读协议")
    assert "第 2 版 ·" in main_text(page.forms["accept"].submit().follow())
    assert accepted(service, activity) == {person: [(1, "self"), (2, "self")]}
    *_, first, second, signers = _content(activity["activity_id"], "", service.context).sections
    assert (first.text, second.text) == ("第一版", "第二版")
    assert [row[2:4] for row in signers.rows] == [(1, "本人同意"), (2, "本人同意")]


def test_person_added_by_staff_is_pending_until_a_paper_is_recorded(service):
    activity, person = publish(service), service.put_volunteer(name="李春", pinyin=["lichun"])
    body = {"people": [{"written": "李春"}], "word": "电话中同意"}
    path = f"/shifts/{shift_id_of(activity)}/entries"
    service.request("POST", path, body, by=service.organiser_headers())
    assert (pending(service, activity), accepted(service, activity)) == ({person}, {person: []})
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}/agreement")
    [paper] = [form for key, form in page.forms.items() if "volunteer_ids" in form.fields]
    assert "纸质签署，王组织登记" in main_text(paper.submit().follow())
    assert pending(service, activity) == set()


def test_series_sign_up_refuses_a_date_with_another_text(service):
    activity, person = publish(service), service.put_volunteer()
    service.post_action(activity, "repeat", {"times": 2, "publish": True})
    _, second, third = service.store.series.list_activities(activity["activity_id"])
    call(service, {"activity_id": third["_id"]}, "PUT", body={"text": "另一份"})
    path = f"/shifts/{shift_id_of(activity)}/series/sign-ups"
    service.request("POST", path, {"agreement_version": 1}, by=person)
    booked = {row["activity_id"] for row in service.sign_ups()}
    assert booked == {activity["activity_id"], second["_id"]}
    assert accepted(service, {"activity_id": second["_id"]}) == {person: [(1, "self")]}
    assert accepted(service, {"activity_id": third["_id"]}) == {}


def test_organiser_starts_from_the_template_and_a_volunteer_accepts_it_on_the_form(service):
    activity, person = service.publish_activity(), service.put_volunteer()
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}/agreement")
    page.click("使用参考文本").forms["agreement"].submit().follow()
    page = browser_for(service, person).get(f"/activities/{activity['activity_id']}")
    page = page.click("阅读协议并报名")
    assert "第十四条" in main_text(page)
    form = page.forms["sign-up"]
    form["agreement_version"].checked = True
    assert "已同意志愿服务协议" in main_text(form.submit().follow())


def test_acceptance_counts_for_the_kept_profile_only_until_the_merge_is_undone(service):
    activity, (kept, duplicate) = publish(service), service.put_volunteers(2)
    join(service, activity, kept, agreement_version=1)
    call(service, activity, "PUT", body={"text": "第二版"})
    join(service, activity, duplicate, agreement_version=2)
    service.publish_events()
    service.put_volunteer(kept, revision=2, merged_ids=[duplicate])
    merge = {"merged_into": kept, "merge_chain": [kept], "merge_targets": [kept]}
    service.put_volunteer(duplicate, revision=2, status="left", **merge)
    assert accepted(service, activity) == {kept: [(1, "self"), (2, "self")]}
    assert pending(service, activity) == set()
    service.publish_events()
    service.put_volunteer(kept, revision=3, merged_ids=[])
    service.put_volunteer(
        duplicate, revision=3, merged_into=None, merge_chain=[], merge_targets=[kept]
    )
    assert accepted(service, activity) == {kept: [(1, "self")], duplicate: [(2, "self")]}
    assert pending(service, activity) == {kept}
