"""The author's three boxes, and edited paragraphs whose records have changed.

``call(path, body)`` calls the API of the 2026 report as the village's coordinator. ``item`` is a
plan item with two of its three sessions held, and ``talk(title, guests)`` is an activity's event.
"""

import pytest

from services.registers.store.inventory import INVENTORY
from shared.ids import id_from
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from tests.integration.registers.work_reports.draft_helpers import (
    MARCH,
    call,
    item,
    paragraphs,
    talk,
    word_lines,
)
from tests.integration.registers.work_reports.true_report_helpers import enter
from tests.unit.registers.sample_events import TOWN_PATH, VILLAGE, VILLAGE_PATH

__all__ = ["call", "item"]
pytestmark = pytest.mark.usefixtures("item")
PAGE = "/desk/report/2026"
ENGLISH = {"Accept-Language": "en"}
BOXES = {"opening": "在镇党委指导下", "problems": "骨干年龄偏大\n经费不足", "closing": "恳请支持"}
EMPTY = dict.fromkeys(BOXES, "")
REASON = "主要原因是人手紧。"


@pytest.fixture
def browser(app, visitor):
    return visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)])


def form_with(page, field, **values):
    return next(
        form
        for form in page.forms.values()
        if field in form.fields and all(form[name].value == text for name, text in values.items())
    )


def outdated(report):
    return [name for name, row in paragraphs(report).items() if row["is_outdated"]]


def add_reason(call, name):
    text = paragraphs(call())[name]["template"] + REASON
    return call("/sentences", {"name": name, "text": text})


def store_old_edit(call, store, name, pieces):
    """Store an edit as release 0.7 did, without a basis or boxes."""
    call("", {"annexes": []}, method="PATCH")
    change = {"$set": {f"texts.{name}.zh": pieces}, "$unset": {"bases": 1, "boxes": 1}}
    store.database.reports.update_one({}, change)


def test_boxes_are_saved_and_emptied_on_the_page_in_one_language(call, browser):
    for boxes in (BOXES, EMPTY):
        form = form_with(browser.get(PAGE), "closing")
        for name, text in boxes.items():
            form[name] = text
        form.submit().follow()
        assert call()["boxes"] == boxes
        assert call(headers=ENGLISH)["boxes"] == EMPTY


def test_the_api_changes_only_the_boxes_that_it_is_given(call):
    call("", {"boxes": BOXES}, method="PATCH")
    assert call("", {"boxes": {"closing": ""}}, method="PATCH")["boxes"] == BOXES | {"closing": ""}
    call("", {"boxes": {"middle": "x"}}, method="PATCH", status=422)
    call("/send", {})
    call("", {"boxes": BOXES}, method="PATCH", status=409)
    assert call(f"?organisation_id={VILLAGE}", at=TOWN_PATH)["boxes"] == EMPTY


def test_boxes_are_printed_once_even_if_the_first_paragraph_is_edited(call, browser):
    call("", {"boxes": BOXES}, method="PATCH")
    add_reason(call, "held")
    text = "".join(word_lines(call))
    words = ("在镇党委指导下，", "骨干年龄偏大。", "经费不足。", "恳请支持。")
    assert [text.count(part) for part in words] == [1, 1, 1, 1]
    page = browser.get(f"{PAGE}?edit=box-closing")
    assert page.html.select_one("#sentence-box-closing a")["href"] == "#boxes"


def test_a_paragraph_is_outdated_until_its_author_saves_it_again(call, deliver, item, browser):
    assert outdated(add_reason(call, item)) == []
    deliver([talk("与此无关", 50)])
    assert outdated(call()) == []
    deliver([talk("补记", 50, belongs_to=[item])])
    assert outdated(call("/sentences", {"name": item, "position": 1})) == [item]
    assert outdated(call(headers=ENGLISH)) == []

    page = browser.get(PAGE)
    assert "补记" in page.html.select_one(".outdated").text
    assert not page.html.select("a[href*='format='], input[value=send]")
    saved = form_with(page, "text", name=item).submit().follow()
    assert not saved.html.select("#outdated, .outdated")
    assert paragraphs(call())[item]["text"].endswith(REASON)


def test_no_file_reports_a_voided_activity_until_its_paragraph_is_checked(
    call, deliver, item, browser
):
    add_reason(call, item)
    deliver([talk("理发", 84, belongs_to=[item], revision=2, voided=True)])
    for query in ("?format=docx", "?format=xlsx"):
        assert "助老行动" in call(query, status=409)["detail"]
    browser.get(f"{PAGE}?format=docx", status=409)
    call("/send", {}, status=409, headers=ENGLISH)  # it would freeze the Chinese text too
    assert call()["sent_at"] is None
    assert paragraphs(call())[item]["text"].endswith(REASON)
    call("/sentences", {"name": item, "text": f"开展了义诊。{REASON}"})
    assert f"开展了义诊。{REASON}" in word_lines(call)
    call("/send", {})


def test_an_excluded_paragraph_holds_nothing_back(call, deliver, item):
    template = paragraphs(add_reason(call, item))[item]["template"]
    call("/sentences", {"name": item, "text": template, "left": True})
    deliver([talk("补记", 50, belongs_to=[item])])
    assert REASON not in "".join(word_lines(call))


def test_a_corrected_date_outdates_the_paragraph_that_states_its_month(call, deliver, item):
    add_reason(call, item)
    deliver([talk("理发", 84, MARCH.replace(month=6), belongs_to=[item], revision=2)])
    assert outdated(call()) == [item]


def test_a_submitted_report_is_never_outdated(call, deliver, item):
    add_reason(call, item)
    call("/send", {})
    deliver([talk("补记", 50, belongs_to=[item])])
    assert outdated(call()) == []
    assert outdated(call("/take-back", {})) == [item]


def test_typed_numbers_are_outdated_by_a_new_figure_of_their_topic(call):
    enter(call, calls=19, consoled=6)
    assert outdated(call("/sentences", {"name": "help", "text": "来电19人次。"})) == []
    enter(call, mediated=5)
    assert outdated(call()) == ["help"]


def test_an_earlier_releases_shortfall_stays_and_is_outdated_once_met(call, deliver, item, store):
    remaining = {"figure": f"{item}.sessions.remaining", "about": False, "explicit": True}
    store_old_edit(call, store, "missed", ["尚差", remaining, f"场。{REASON}"])
    assert paragraphs(call())["missed"]["text"] == f"尚差1场。{REASON}"
    assert outdated(call()) == []
    deliver([talk("补记", 50, belongs_to=[item])])
    assert outdated(call()) == ["missed"]


@pytest.mark.parametrize("is_leftover", [False, True])
def test_a_missing_figure_is_neither_a_dash_nor_an_id(call, store, is_leftover):
    figure = f"{id_from('gone')}.guests"
    name = f"activities-{id_from('gone category')}"
    pieces = ["服务", {"figure": figure, "about": False}, "人次。"]
    store_old_edit(call, store, name, ["服务{{" + figure + "}}人次。"] if is_leftover else pieces)
    assert paragraphs(call())[name]["template"] == "服务{{已不存在的数据1}}人次。"
    assert outdated(add_reason(call, name)) == [name]
    assert paragraphs(call())[name]["text"] == f"服务（待核实）人次。{REASON}"
    call("?format=docx", status=409)


def test_erasure_removes_a_phone_number_from_the_boxes(call, store):
    call("", {"boxes": {"closing": "请联系13800138000"}}, method="PATCH")
    data = ServiceData("registers", store.database, INVENTORY, (), "")
    erase(data, Redactor([id_from("erased")], ["+8613800138000"]))
    assert call()["boxes"]["closing"] == "请联系***"
