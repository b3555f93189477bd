"""A work report hides protected names whenever it is read, and an erasure reaches it."""

import pytest

from shared.contracts.volunteers_privacy import ErasureRequested
from shared.ids import id_from
from shared.replicas.left_off_names import digest_scoped_names
from tests.integration.registers.work_reports.draft_helpers import (
    MARCH,
    call,
    item,
    paragraphs,
    talk,
)
from tests.support.left_off import left_off_list
from tests.support.readable_text import readable_text
from tests.unit.registers.sample_events import (
    TOWN_PATH,
    VILLAGE,
    VILLAGE_PATH,
    attendance,
    credit,
    event,
)

__all__ = ["call", "item"]
HER, NAME = id_from("her"), "陈丽华"


def add_person(store, key, name, **fields):
    person = {"_id": key, "name": name, "organisation_path": VILLAGE_PATH, "number": key}
    store.database["people"].insert_one(
        person | {"birth_date": "1980-01-01", "revision": 1} | fields
    )


def leave_off(store):
    store.left_off_names.keep([left_off_list(HER)])


@pytest.fixture(autouse=True)
def report(call, deliver, store, item):
    """Name her in an activity's summary, and in each text that the author types."""
    add_person(store, HER, NAME)
    deliver([talk("助浴", 900, belongs_to=[item], summary_excerpt=f"{NAME}为老人量血压")])
    call("", {"title": f"{NAME}工作室总结", "boxes": {"closing": f"感谢{NAME}"}}, method="PATCH")
    call("/sections", {"title": f"学习{NAME}"})
    call("/sentences", {"text": f"{NAME}带队走访。"})


def read_as_town(call):
    """Return the report as JSON, Word and Excel."""
    url = f"?organisation_id={VILLAGE}"
    files = (call(f"{url}&format={kind}", at=TOWN_PATH) for kind in ("docx", "xlsx"))
    return [str(call(url, at=TOWN_PATH)), *map(readable_text, files)]


@pytest.mark.parametrize("is_left_off_first", [True, False])
def test_a_submitted_report_hides_her_in_every_format(call, store, is_left_off_first):
    if is_left_off_first:
        leave_off(store)
    call("/send", {})
    leave_off(store)
    for text in read_as_town(call):
        assert NAME not in text
        assert "一名志愿者带队走访" in text


def test_a_known_child_is_hidden(call, store):
    add_person(store, id_from("child"), "孙小雨", birth_date="2014-01-01", listed=True)
    call("/sentences", {"text": "孙小雨参加了演出。"})
    assert "一名志愿者参加了演出" in readable_text(call("?format=docx"))


def test_a_summary_hides_its_volunteer_of_unknown_age(call, deliver, store, item):
    add_person(store, id_from("li"), "李桂英", birth_date=None)
    served = attendance("助餐", MARCH, "li"), credit("助餐", MARCH, "li", 120)
    deliver([talk("助餐", 2000, belongs_to=[item], summary_excerpt="李桂英为老人送餐"), *served])
    assert "一名志愿者为老人送餐" in paragraphs(call())[item]["text"]


def test_the_author_sees_what_is_hidden_and_keeps_her_words(app, visitor, call, store):
    leave_off(store)
    [row] = (row for row in paragraphs(call()).values() if "带队走访" in row["text"])
    assert (row["text"], row["template"]) == ("一名志愿者带队走访。", f"{NAME}带队走访。")
    page = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)]).get("/desk/report/2026")
    assert "本段已隐去" in page.html.select_one(f"#sentence-{row['name']}").text

    excluded = call("/sentences", {"name": row["name"], "text": row["text"], "left": True})
    assert paragraphs(excluded)[row["name"]]["template"] == row["template"]


@pytest.mark.parametrize(
    ("is_own_request", "has_namesake", "is_removed"),
    [(False, False, True), (True, False, False), (False, True, False)],
    ids=["by the office", "by a stranger who never served", "with a namesake in the office"],
)
def test_erasure_reaches_a_submitted_report(
    call, deliver, store, is_own_request, has_namesake, is_removed
):
    call("/send", {})
    if has_namesake:
        add_person(store, id_from("namesake"), NAME, roles=["coordinator"])
    request = {"request_id": id_from("request"), "volunteer_id": HER, "record_ids": [HER]}
    request |= {"contacts": [], "names": [NAME], "own_records_only": is_own_request}
    deliver([event(ErasureRequested, **request, revision=1)])
    assert (NAME not in str(store.database["reports"].find_one())) is is_removed
    assert all("带队走访" in text for text in read_as_town(call))


def test_a_listed_child_is_hidden_though_her_name_is_stored_in_traditional_characters(call, store):
    add_person(store, id_from("child"), "孫小麗", birth_date="2020-01-01", listed=True)
    call("/sentences", {"text": "孙小丽表演节目。"})
    assert "一名志愿者表演节目" in str(call(""))


def test_a_stranger_who_leaves_off_a_word_does_not_blank_it(call, store):
    key = id_from("stranger")
    add_person(store, key, "平安")
    choice = {"is_left_off": True, "revision": 1, "is_own": True}
    store.left_off_names.keep_choices([{"volunteer_id": key, "revision": 1, "name_choice": choice}])
    call("/sentences", {"text": "开展平安家庭创建。"})
    assert "一名志愿者家庭" not in str(call(""))


@pytest.mark.parametrize(("path", "is_hidden"), [(VILLAGE_PATH, True), (f"{TOWN_PATH}far/", False)])
def test_her_own_organisation_hides_a_name_that_is_a_word(call, store, path, is_hidden):
    key = id_from("newcomer")
    add_person(store, key, "高兴", organisation_path=path)
    choice = {"is_left_off": True, "revision": 1, "is_own": True}
    store.left_off_names.keep_choices([{"volunteer_id": key, "revision": 1, "name_choice": choice}])
    call("/sentences", {"text": "高兴负责联络。"})
    assert ("高兴" not in readable_text(call("?format=docx"))) is is_hidden


def test_an_adult_namesake_does_not_uncover_a_child_of_the_organisation(call, store):
    add_person(store, id_from("child"), "孙小雨", birth_date="2014-01-01", listed=True)
    add_person(store, id_from("adult"), "孙小雨", listed=True)
    call("/sentences", {"text": "孙小雨参加了演出。"})
    assert "一名志愿者参加了演出" in readable_text(call("?format=docx"))


@pytest.mark.parametrize("where", ["her office", "her activity", "elsewhere"])
def test_an_erased_name_that_is_a_word_stays_hidden_where_it_was(call, deliver, store, item, where):
    deliver([talk("高兴带队", 901, belongs_to=[item])])
    activity_id = store.database["activities"].find_one({"title": "高兴带队"})["_id"]
    scope_id = {"her office": VILLAGE, "her activity": activity_id}.get(where, where)
    digests = digest_scoped_names(["高兴"], [scope_id])
    store.left_off_names.keep([left_off_list(erased=digests)])
    assert ("高兴" in readable_text(call("?format=docx"))) is (where == "elsewhere")


def test_erasure_leaves_the_set_phrases_of_a_submitted_report(call, deliver):
    call("/sentences", {"text": "平安开展平安家庭宣传。"})
    call("/send", {})
    request = {"request_id": id_from("request"), "volunteer_id": HER, "record_ids": [HER]}
    request |= {"contacts": [], "names": ["平安"], "own_records_only": False}
    deliver([event(ErasureRequested, **request, revision=1)])
    assert all("一名志愿者开展平安家庭宣传" in text for text in read_as_town(call))
