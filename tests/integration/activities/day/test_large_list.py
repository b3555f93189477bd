"""A pasted list of a whole WeChat group, which has at most 500 members."""

import gzip
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from services.activities.on_site.add_people.operations.admission import Admission
from services.activities.on_site.add_people.operations.search import LineSearch
from shared.people.directory import Directory
from shared.people.similar_names import SimilarNames
from tests.integration.activities.attendance.on_site_pages_helpers import staff_browser
from tests.integration.activities.browsers import main_text
from tests.integration.activities.group_notes import (
    GROUP_SIZE,
    MAX_PAGE_BYTES,
    NAMES,
    NGINX_GZIP_LEVEL,
    group_note,
    phone_of,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.slow


def paste(scenario: ShiftScenario, text: str, status: int = 200) -> Any:
    box = staff_browser(scenario.service).get(f"/onsite/{scenario.shift_id}").forms["box"]
    box["text"] = text
    return box.submit(status=status)


def send(scenario: ShiftScenario, **fields: Any) -> Any:
    body = {"word": "接龙", "adults": True, **fields}
    path = f"/shifts/{scenario.shift_id}/pasted-list"
    return scenario.service.request("POST", path, body, by=scenario.organiser_headers())


def row_ids(page: Any, selector: str) -> list[str]:
    return [row["id"] for row in page.html.select(f"{selector} .item")]


def test_a_whole_group_is_reviewed_changed_and_checked_in(service: ActivitiesService) -> None:
    roles = [{"name": "清扫", "places": 300}, {"name": "后勤", "places": 200}]
    scenario = ShiftScenario(service, people=0, shifts=[shift_fields(service) | {"roles": roles}])
    service.put_volunteer(name=NAMES[0], phone=f"+86{phone_of(0)}")
    with_other_phone = service.put_volunteer(name=NAMES[499])
    scenario.advance(hours=49)

    review = paste(scenario, group_note(GROUP_SIZE))

    assert row_ids(review, "#to-decide") == ["row-499"]
    assert len(row_ids(review, "details#settled:not([open])")) == 499
    assert len(gzip.compress(review.body, NGINX_GZIP_LEVEL)) < MAX_PAGE_BYTES
    assert NAMES[1] not in review.html.find(id="adults").text
    form = review.forms["rows"]
    form["who.499"] = with_other_phone
    form["who.498"] = "skip"
    form["here"] = True
    assert "已加入499人" in main_text(form.submit().follow())
    rows = service.sign_ups()
    assert sorted(row["name"] for row in rows) == sorted([*NAMES[:498], NAMES[499]])
    assert all(row["open"] for row in rows)
    entered = [event for event in service.publish_events() if event["type"].endswith("_entered")]
    assert len(entered) == 497


def test_the_api_takes_a_whole_group_with_a_choice_for_each(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=GROUP_SIZE)
    choices = [{"row": index, "skip": index < 490} for index in range(GROUP_SIZE)]

    rows = send(scenario, text=group_note(GROUP_SIZE), choices=choices).get_json()["rows"]

    assert [row["outcome"] for row in rows] == ["skipped"] * 490 + ["done"] * 10
    assert sorted(row["name"] for row in service.sign_ups()) == sorted(NAMES[490:500])


def test_one_person_too_many_is_refused_and_nobody_is_added(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=GROUP_SIZE)
    text = group_note(GROUP_SIZE + 1)

    page = paste(scenario, text, status=422)
    response = send(scenario, text=text)

    assert "一次最多500人，请分几次添加" in page.html.find(id="trouble").text
    assert page.forms["box"]["text"].value.split() == text.split()
    assert response.status_code == 422
    assert "500" in response.get_json()["detail"]
    assert service.sign_ups() == []


def test_a_second_tap_while_the_first_runs_adds_nobody_twice(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=GROUP_SIZE)
    scenario.advance(hours=49)
    form = paste(scenario, group_note(30)).forms["rows"]
    form["here"] = True

    with ThreadPoolExecutor(2) as pool:
        taps = [pool.submit(form.submit), pool.submit(form.submit)]

    assert [tap.result().status_code for tap in taps] == [303, 303]
    rows = service.sign_ups()
    assert sorted(row["name"] for row in rows) == sorted(NAMES[:30])
    assert all(row["open"] and not row["intervals"] for row in rows)
    assert service.store.people.rows.count_documents({"name": {"$in": NAMES}}) == 30


def test_the_review_leads_with_questions_refusals_and_warnings(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    for name in ("戴丽萍", "王芳", "王芳"):
        service.put_volunteer(name=name)
    service.put_volunteer(name="王秀英", phone="+8613900139000")
    lines = ("王秀英", "赵小红", "戴丽萍+1", "李朵朵 女 8岁", "王芳", "孙兰 女 男", "13900139000")

    review = paste(scenario, "\n".join(lines))

    assert row_ids(review, "#to-decide") == ["row-4", "row-2", "row-3", "row-5"]
    assert row_ids(review, "#settled") == ["row-0", "row-1", "row-6"]
    summary = " ".join(review.html.select_one("#settled > summary").text.split())
    assert "已找到1人 · 新志愿者1人 · 已在名单中1人" in summary
    assert not paste(scenario, "赵小红").html.select("#settled")  # one person is not folded away


def test_an_unanswered_line_is_asked_again_after_the_others_were_added(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=5)
    service.put_volunteer(name=NAMES[2])  # with another phone

    page = paste(scenario, group_note(3)).forms["rows"].submit()

    assert sorted(row["name"] for row in service.sign_ups()) == sorted(NAMES[:2])
    assert NAMES[2] in page.html.find(id="row-2").text
    assert NAMES[0] not in page.html.find(id="row-2").text
    assert page.html.select('#row-2 [name="who.2"]')


@pytest.mark.parametrize("is_same_form", [True, False], ids=["second tap", "second review"])
@pytest.mark.parametrize(
    ("owner", "step"),
    [
        (Directory, "read_ahead"),
        (Directory, "match"),
        (LineSearch, "_find_guests"),
        (SimilarNames, "find"),
        (Admission, "_save_group"),
    ],
)
def test_a_submit_that_another_overtakes_ends_on_the_same_page(
    service: ActivitiesService,
    monkeypatch: pytest.MonkeyPatch,
    owner: type,
    step: str,
    is_same_form: bool,
) -> None:
    """The other request adds everybody just before this one takes ``step`` for its first line."""
    scenario = ShiftScenario(service, people=0, places=5)
    scenario.advance(hours=49)
    form = paste(scenario, group_note(3)).forms["rows"]
    other_form = form if is_same_form else paste(scenario, group_note(3)).forms["rows"]
    form["here"] = other_form["here"] = True
    original = getattr(owner, step)
    responses = []

    def overtake(*args: Any, **kwargs: Any) -> Any:
        monkeypatch.setattr(owner, step, original)
        with ThreadPoolExecutor(1) as pool:  # a request needs a thread of its own
            responses.append(pool.submit(other_form.submit).result())
        return original(*args, **kwargs)

    monkeypatch.setattr(owner, step, overtake)

    responses.append(form.submit())

    assert [response.status_code for response in responses] == [303, 303]
    assert responses[0].location == responses[1].location
    assert f"已加入{3 if is_same_form else 0}人" in main_text(responses[1].follow())
    rows = service.sign_ups()
    assert sorted(row["name"] for row in rows) == sorted(NAMES[:3])
    assert all(row["open"] and not row["intervals"] for row in rows)
    assert service.store.people.rows.count_documents({"name": {"$in": NAMES}}) == 3


def test_a_folded_row_asks_again_about_a_namesake_added_meanwhile(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=50)
    service.put_volunteer(name=NAMES[0])
    form = paste(scenario, "\n".join(NAMES[:40])).forms["rows"]
    form["who.0"] = "new"
    service.put_volunteer(name=NAMES[0])

    again = form.submit(status=200)

    assert service.store.people.rows.count_documents({"name": NAMES[0]}) == 2
    again.forms["rows"]["who.0"] = "new"
    again.forms["rows"].submit(status=303)
    assert service.store.people.rows.count_documents({"name": NAMES[0]}) == 3
