"""The form for a past activity reads a whole 接龙, and records a training session.

It is the afternoon of 31 March 2026. 林梅 (Mei), 王芳 (Fang) and 赵兰 (Lan) are registered.
"""

import pytest

from shared.office.back_entry_links import TRAINING_URL
from tests.integration.activities.back_entries.town import at
from tests.simulation.county import Refused

HEADING = "#接龙\n3月28日上午8:30-11:00 在文化礼堂开展普法宣传，请穿红马甲\n"
TRAINING = "#接龙\n3月28日 9:00-11:00 家政培训班\n1. 林梅\n2. 王芳\n3. 赵兰\n4. 钱小红"


def paste(town, text, url="/organise/held", **values):
    """Return the page that shows how the text was read."""
    return check(town.browser().get(url), people=text, **values)


def check(page, **values):
    return fill(page, values).submit("do", index=0)


def save(page, status=303, **values):
    return fill(page, values).submit(status=status)


def fill(page, values):
    form = page.forms["sheet-form"]
    for name, value in values.items():
        form[name] = value
    return form


def field_values(page, *names):
    return [page.forms["sheet-form"][name].value for name in names]


def real_name(page, name):
    return {page.html.select_one("input[name^='real.']")["name"]: name}


def trained_ids(town):
    return set(town.county.db.hours["trainings"].distinct("volunteer_id", {"revoked": None}))


def learners(town):
    return [row["learners"] for row in town.call("GET registers/courses?year=2026")["items"]]


def test_the_heading_fills_the_form(town):
    page = paste(town, f"{HEADING}1. 林梅\n2. 王芳")

    assert page.html.select_one("#heading-unused").text == "Not used: 请穿红马甲"
    save(page, guests="120余人", summary="发放了宣传册。", reason="本人在场")
    town.settle()

    [activity] = town.county.db.activities["activities"].find({"title": "普法宣传"})
    assert (activity["starts_at"], activity["ends_at"]) == (at(28, 8, 30), at(28, 11))
    assert (activity["address"], activity["results"]["guests"]) == ("文化礼堂", 120)
    assert town.minutes(town.fang) == 150


def test_another_heading_replaces_proposals_but_nothing_that_was_typed(town):
    page = paste(town, f"{HEADING}1. 林梅", start="08:00")
    assert field_values(page, "start", "end") == ["08:00", "11:00"]

    page = check(page, people="#接龙\n周六义诊\n1. 林梅", address="卫生院")

    values = field_values(page, "title", "day", "start", "end", "address")
    assert values == ["义诊", "", "08:00", "", "卫生院"]


def test_every_line_with_sex_age_and_phone_is_a_person(town):
    names = ["王秀英", "李桂兰", "张玉梅", "刘春花", "陈美娟", "杨丽", "赵小芳", "周红"]
    lines = [f"{n}. {name} 女 {51 + n}岁 1380000000{n}" for n, name in enumerate(names, 1)]
    page = paste(town, HEADING + "\n".join(lines))

    assert "People read: 8" in page
    save(page, reason="本人在场")

    assert town.county.db.activities["people"].count_documents({"name": {"$in": names}}) == 8


def test_a_nickname_is_linked_to_any_volunteer_and_remembered(town):
    page = paste(town, f"{HEADING}1. 花开富贵\n2. 林梅")
    page = check(page, **real_name(page, "查无此人"))
    assert "No volunteer is called “查无此人”" in page

    save(check(page, **real_name(page, "赵兰")), reason="本人在场")
    town.settle()

    assert town.minutes(town.lan) == 150
    later = paste(town, "#接龙\n3月29日 9:00-10:00 义诊\n1. 花开富贵\n2. 林梅")
    assert "赵兰" in later.html.select_one("#pasted-names .item-text").text
    # A wrong link is corrected in the same field, also without a preview.
    save(later, reason="本人在场", **real_name(later, "王芳"))
    [answer] = town.county.db.activities["remembered_names"].find()
    assert (answer["name"], answer["volunteer_id"]) == ("花开富贵", town.fang.id)


def test_trainees_get_a_record_and_helpers_get_hours(town):
    page = paste(town, TRAINING, helpers="赵兰")
    assert "Trainees read: 3" in page

    form = fill(page, {"guests": "20余人", "reason": "本人在场"})
    form.submit(status=303)
    form.submit(status=303)  # a double click
    town.settle()

    newcomer = town.county.db.activities["people"].find_one({"name": "钱小红"})
    assert trained_ids(town) == {town.mei.id, town.fang.id, newcomer["_id"]}
    assert (town.minutes(town.fang), town.minutes(town.lan)) == (0, 120)
    assert learners(town) == [23]
    [activity] = town.county.db.activities["activities"].find({"title": "家政培训班"})
    bulletin = town.call("POST activities/bulletins", activity_ids=[activity["_id"]])
    assert "23 learners" in str(bulletin)
    report = town.browser(language="zh").get("/desk/report/2026").html.main.text
    assert "23人次参训" in "".join(report.split())
    town.verify()

    town.call(f"POST activities/{activity['_id']}/void", reason="重复登记")
    assert (trained_ids(town), learners(town)) == (set(), [])


def test_a_nature_that_she_chose_stays(town):
    page = paste(town, TRAINING)
    assert field_values(page, "nature") == ["class"]

    save(check(page, nature="service"), reason="本人在场")
    town.settle()

    assert (trained_ids(town), town.minutes(town.fang)) == (set(), 120)


def test_a_forgotten_trainee_is_added_to_the_session(town):
    save(paste(town, "#接龙\n3月28日 9:00-11:00 家政培训班\n1. 林梅"))
    [activity] = town.county.db.activities["activities"].find({"title": "家政培训班"})
    url = f"/organise/held?shift_id={activity['shifts'][0]['shift_id']}"

    save(paste(town, "林梅\n王芳", url, helpers="赵兰"), reason="本人在场")
    town.settle()

    assert trained_ids(town) == {town.mei.id, town.fang.id}
    assert (learners(town), town.minutes(town.lan)) == ([2], 120)
    assert "already a helper" in save(paste(town, "赵兰", url), status=422)


def test_training_without_names_needs_a_head_count(town):
    page = town.browser().get(TRAINING_URL)
    page = save(page, status=422, title="急救知识", start="09:00", end="11:00")

    save(page, guests="40")
    town.settle()

    assert learners(town) == [40]


@pytest.mark.parametrize("is_alone", [True, False])
def test_her_own_training_needs_a_reason_or_a_colleague(town, is_alone):
    if not is_alone:
        town.appoint(town.sun)
    page = save(paste(town, f"{TRAINING}\n5. {town.cadre.number}"), status=422)
    assert not town.county.db.activities["activities"].find_one({"title": "家政培训班"})

    save(page, status=303 if is_alone else 422, reason="本人也参加了培训")
    town.settle()

    assert (town.cadre.id in trained_ids(town)) is is_alone


def test_a_program_records_trainees_by_id(town):
    body = {"title": "急救知识", "kind": "健康", "start": at(28, 9).isoformat()}
    body |= {"end": at(28, 11).isoformat()}
    body["organisation_id"] = town.county.organisation("East Town").id
    with pytest.raises(Refused):
        town.call("POST activities/held", **body, trainee_ids=[town.fang.id, "0" * 24])

    town.call("POST activities/held", **body, trainee_ids=[town.fang.id, town.fang.id])

    assert (trained_ids(town), learners(town)) == ({town.fang.id}, [1])


def test_a_nickname_in_a_row_of_names_is_asked_about(town):
    page = paste(town, "林梅、王芳，花开富贵")

    assert len(page.html.select("input[name^='real.']")) == 1
