"""Honours, trainings and evaluations on pages: recorded by number, revoked with a reason."""

from typing import Any

from tests.integration.hours.late.office import ACTIVITY, FILER
from tests.integration.hours.matrix import HER
from tests.integration.hours.pages.counter import (
    ORGANISERS,
    SCRIPT,
    Counter,
    form_of,
    sent,
    told,
)

RECORDS = "/office/records"


def honour(counter: Counter, **values: str) -> Any:
    page = counter.open().get(f"{RECORDS}/new/honours?number=Vaaa").follow()
    typed = {"title": "优秀志愿者", "date": "2026-05-01", **values}
    return sent(form_of(page, "title"), **typed)


def test_an_honour_is_recorded_shown_and_revoked(counter: Counter) -> None:
    page = honour(counter, title=SCRIPT)
    assert told(page) == "Record saved."
    assert SCRIPT not in page.text
    assert SCRIPT in page.html.select_one("dl").text
    page = sent(form_of(page, "reason"), reason="")
    assert page.html.select_one("#e-reason")
    page = sent(form_of(page, "reason"), reason="重复登记")
    assert told(page) == "Status updated. The record has been kept."
    assert "重复登记" in page.text
    assert not page.html.select("textarea")


def test_what_is_wrong_stands_beside_its_field(counter: Counter) -> None:
    page = honour(counter, volunteer_id="V000", date="2026-05-02")
    assert page.html.select_one("#e-volunteer_id")
    assert form_of(page, "title")["title"].value == "优秀志愿者"
    page = honour(counter, date="2030-01-01")
    assert page.html.select_one("#e-date")
    mine = counter.open(HER).get(f"{RECORDS}/honours/new")
    page = sent(form_of(mine, "title"), volunteer_id="Vaaa", title="优秀", date="2026-05-01")
    assert page.status_int == 403
    assert "your own records" in page.html.select_one("#e-volunteer_id").text


def test_a_training_of_many_is_recorded_at_once(counter: Counter) -> None:
    page = counter.open(FILER, ORGANISERS).get(f"{RECORDS}/new/trainings")
    typed = {"title": "急救培训", "content": "心肺复苏", "minutes": "180", "date": "2026-05-01"}
    page = sent(form_of(page, "numbers"), **typed, numbers="Vaaa\nV999\n")
    assert "Person 2: No one was found for “V999”" in page.html.select_one("#e-numbers").text
    assert form_of(page, "numbers")["numbers"].value.split() == ["Vaaa", "V999"]
    page = sent(form_of(page, "numbers"), numbers="Vaaa\nV333")
    assert told(page) == "Training recorded."
    assert len(page.html.select("ul.rows > li")) == 2


def test_participants_pasted_by_name_are_previewed(counter: Counter) -> None:
    people = counter.bank.store.copies.kept["people"].rows
    people.update_one({"number": "Vaaa"}, {"$set": {"name": "钱桂花"}})
    browser = counter.open(FILER, ORGANISERS)
    page = browser.get(f"{RECORDS}/new/trainings")
    typed = {"title": "急救培训", "content": "心肺复苏", "minutes": "180", "date": "2026-05-01"}
    page = sent(form_of(page, "numbers"), **typed, numbers="1. 桂花")
    assert "钱桂花 Vaaa" in page.html.select_one("#e-numbers").text
    page = sent(form_of(page, "numbers"), numbers="#接龙\n急救\n1. 钱桂花")
    assert "Nothing is saved yet" in page.text
    assert "急救培训" not in browser.get(f"{RECORDS}/trainings").text
    assert told(sent(form_of(page, "numbers"))) == "Training recorded."


def test_an_evaluation_says_who_said_so(counter: Counter) -> None:
    counter.serve(activity_id=ACTIVITY)
    browser = counter.open(FILER, ORGANISERS)
    page = browser.get(f"{RECORDS}/new/evaluations?activity_id={ACTIVITY}").follow()
    form = form_of(page, "score")
    assert form["activity_id"].value == ACTIVITY
    page = sent(form, volunteer_id="Vaaa", kind="served", score="5", text="很耐心")
    assert page.html.select_one("#e-said_by")
    page = sent(form_of(page, "score"), said_by="李奶奶", score="6")
    assert page.html.select_one("#e-score")
    page = sent(form_of(page, "score"), score="5")
    assert told(page) == "Record saved."
    facts = page.html.select_one("dl").text
    assert all(said in facts for said in ("By a beneficiary", "李奶奶", "很耐心", "敬老院陪伴"))


def test_nobody_revokes_her_own(counter: Counter) -> None:
    honour(counter)
    page = counter.open(HER).get(f"{RECORDS}/honours").click("View")
    assert "You cannot make this decision" in page.text
    counter.open().get("/office/records/fame/x", status=404)
