"""What staff state an activity to be is what is counted. It is the afternoon of 31 March 2026."""

import pytest

from tests.integration.activities.back_entries.town import at
from tests.integration.activities.duties.office import DUTY
from tests.simulation.county import Refused


def log(town, title, **values):
    """Log an activity on the page, from 9 to 11 on 23 March, and return its record."""
    form = town.browser().get("/organise/held").forms["sheet-form"]
    typed = {"title": title, "day": "2026-03-23", "start": "09:00", "end": "11:00"} | values
    for name, value in typed.items():
        form[name] = value
    if "people" in values or "helpers" in values:
        form = form.submit("do", index=0).forms["sheet-form"]
    form.submit(status=303)
    town.settle()
    return town.county.db.activities["activities"].find_one({"title": title})


def learners(town):
    return [row["learners"] for row in town.call("GET registers/courses?year=2026")["items"]]


def report(town):
    return "".join(town.browser(language="zh").get("/desk/report/2026").html.main.text.split())


def give(town, day):
    host = town.county.organisations[0].id
    body = {"organisation_id": host, "name": f"李{day}", "types": ["low_income"], "consent": "self"}
    family = town.call("POST families", town.sun, **body)
    gift = {"family_id": family["family_id"], "kind": "gift", "cash": 500, "day": day}
    town.call("POST gifts", town.sun, **gift)


@pytest.mark.parametrize(
    ("title", "stated", "classes"),
    [("学做面点", "class", [40]), ("培训班学员联欢", "culture", []), ("执委培训会", "meeting", [])],
)
def test_the_answer_decides_and_not_the_title(town, title, stated, classes):
    log(town, title, nature=stated, guests="40")

    assert learners(town) == classes


def test_a_class_of_three_days_is_one_class_with_each_learner_once(town):
    people = {"people": "林梅\n王芳", "helpers": "赵兰", "reason": "本人在场"}
    log(town, "月嫂技能班", nature="class", last_day="2026-03-25", guests="38", **people)

    assert learners(town) == [40]
    assert (town.minutes(town.fang), town.minutes(town.lan)) == (0, 3 * 120)
    town.verify()


def test_a_program_that_states_nothing_gets_what_the_title_suggests(town):
    body = {"title": "月嫂技能班", "kind": "志愿服务", "results": {"guests": 40}}
    body |= {"start": at(28, 9).isoformat(), "end": at(28, 11).isoformat()}
    body["organisation_id"] = town.county.organisation("East Town").id

    assert town.call("POST activities/held", **body)["nature"] == "class"
    assert learners(town) == [40]


def test_a_correction_moves_the_figures_there_and_back(town):
    activity = log(town, "学做面点", nature="service", guests="40")

    for nature, classes in (("class", [40]), ("talk", [])):
        form = town.browser().get(f"/organise/{activity['_id']}/nature").forms["nature-form"]
        form["nature"] = nature
        form.submit(status=303)
        town.settle()
        assert learners(town) == classes
    town.verify()


def test_a_stale_page_does_not_undo_a_colleagues_correction(town):
    key = log(town, "学做面点", nature="service", guests="40")["_id"]
    form = town.browser().get(f"/organise/{key}/nature").forms["nature-form"]
    town.call(f"PUT activities/{key}/nature", nature="talk")

    form.submit(status=412).mustcontain("Not saved")

    assert town.call(f"GET activities/{key}")["nature"] == "talk"


def test_a_class_whose_learners_have_a_record_stays_a_class(town):
    activity = log(town, "学做面点", nature="class", people="林梅")

    with pytest.raises(Refused, match="has-trainees"):
        town.call(f"PUT activities/{activity['_id']}/nature", nature="service")


def test_the_years_check_corrects_a_nature_without_a_plan_and_undoes_it(town):
    name = f"nature.{log(town, '月嫂技能班', nature='service', guests='40')['_id']}"
    page = town.browser().get("/organise/unassigned?all=1")
    assert "The title suggests: Class" in page
    form = page.forms["links"]
    form[name] = "class"

    page = form.submit().follow()
    town.settle()
    assert learners(town) == [40]

    [undo] = [form for form in {*page.forms.values()} if name in form.fields and form.id != "links"]
    undo.submit()
    town.settle()
    assert learners(town) == []


def test_support_visits_and_the_registers_gifts_make_one_total(town):
    town.appoint(town.sun)
    give(town, "2026-03-02")
    give(town, "2026-03-23")  # at the activity, whose numbers include it

    log(town, "春节送温暖", nature="support_visit", guests="36", fen="7200")

    assert "累计慰问37人次，共送去慰问金7700元" in report(town)
    town.verify()


def test_a_new_form_takes_nothing_from_the_last_activity(town):
    log(town, "学做面点", nature="class", kind="技能培训", guests="40")

    for url, name in (("held", "sheet-form"), ("new", "sheet"), ("now", "start-form")):
        form = town.browser(language="zh").get(f"/organise/{url}").forms[name]
        assert (form["nature"].value, form["kind"].value) == (None, "志愿服务")


def test_a_duty_that_began_earlier_has_its_past_days(town):
    body = DUTY | {"title": "图书角值班", "weekdays": ["wed"], "starts_on": "2026-01-10"}
    body["organisation_id"] = town.county.organisation("East Town").id
    path = f"schedule/duties/{town.call('POST schedule/duties', **body)['duty_id']}"

    def count_days(month):
        return len(town.call(f"GET {path}/months/{month}")["shifts"]) // len(DUTY["times"])

    assert [count_days(month) for month in ("2025-12", "2026-01", "2026-03")] == [0, 3, 4]
    town.call(f"PATCH {path}", starts_on="2025-12-20")
    assert [count_days(month) for month in ("2025-12", "2026-01", "2026-03")] == [2, 4, 4]
    with pytest.raises(Refused, match="duty-starts-early"):
        town.call(f"PATCH {path}", starts_on="2025-01-01")
    town.verify()
