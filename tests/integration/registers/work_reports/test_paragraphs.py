"""The report's joined paragraphs, their stored edits, and what they say of duties and co-hosts.

``call(path, body)`` calls the API of the 2026 report as the village's coordinator on 5 January
2027. ``item`` is a plan item with two sessions for 384 people, and the village has one team.
``talk(title, guests)`` is the event of a one-session activity in March.
"""

from datetime import timedelta

import pytest

from shared.contracts.activity_fields import WITHHELD_ADDRESS
from tests.integration.registers.work_reports.draft_helpers import (
    MARCH,
    call,
    item,
    paragraphs,
    talk,
    word_document,
    word_lines,
)
from tests.integration.registers.work_reports.true_report_helpers import enter
from tests.unit.registers.sample_events import TOWN_PATH, VILLAGE, shift

__all__ = ["call", "item"]
pytestmark = pytest.mark.usefixtures("item")
ENGLISH = {"Accept-Language": "en"}


def section_texts(report, name):
    [section] = [section for section in report["sections"] if section["name"] == name]
    return {row["name"]: row["text"] for row in section["paragraphs"] if not row["left"]}


def test_an_earlier_releases_edits_to_single_topics_still_apply(call, store):
    enter(call, calls=9, consoled=6, children=2, screened=40)
    call("", {"annexes": []}, method="PATCH")
    typed = [
        "慰问了",
        {"figure": "consoled.consoled", "about": False, "explicit": True},
        "位姐妹。",
    ]
    edits = {
        "texts": {"consoled": {"zh": typed}},
        "left": ["others"],
        "order": ["held", "consoled", "children", "help", "others"],
    }
    store.database.reports.update_one({}, {"$set": edits})
    report = call()
    assert [*section_texts(report, "care").items()] == [
        ("consoled", "慰问了6位姐妹。"),
        (
            "help-children",
            "维护妇女权益，服务儿童和家庭。全年接到妇女求助9件。关爱帮扶儿童2人。",
        ),
    ]
    names = {row["name"] for row in report["sentences"]}
    assert names & {"help", "consoled", "children", "others"} == {"help", "consoled", "children"}


def test_an_edited_paragraph_neither_repeats_its_topics_nor_hides_a_later_one(call):
    enter(call, calls=19, mediated=5, consoled=6)
    call("/sentences", {"name": "help-consoled", "text": "来电{{help.calls}}人次，件件有回音。"})
    enter(call, screened=40)
    report = call()
    assert section_texts(report, "care") == {
        "help-consoled": "来电19人次，件件有回音。",
        "others": "开展关爱帮扶。据有关单位统计，两癌普查40人次。",
    }
    names = {row["name"] for row in report["sentences"]}
    assert names & {"help", "consoled", "help-consoled"} == {"help-consoled"}
    restored = call("/sentences", {"name": "help-consoled", "text": ""})
    assert [*section_texts(restored, "care")] == ["help-consoled-others"]
    call("/sentences", {"name": "help-nothing", "text": "x"}, status=404)


def test_the_annex_has_the_precision_of_the_text_also_as_submitted_earlier(call, store):
    def annexed():
        rows = word_document(call).tables[0].rows
        return {row.cells[2].text: [cell.text for cell in row.cells[3:5]] for row in rows}

    enter(call, visits=6, calls=8, handled=10, consolation_money=527_549)
    assert "处理率71.4%。送去慰问金52.75万元。" in "".join(word_lines(call))
    cells = annexed()
    assert [cells["处理率"], cells["慰问金"]] == [["%", "71.4"], ["万元", "52.75"]]
    call("/send", {})
    sent = store.database.reports.find_one()["sent"]
    for piece in (piece for row in sent["sentences"]["zh"] for piece in row["pieces"]):
        piece["text"] = piece["text"].replace("71.4", "71.43")
    store.database.reports.update_one({}, {"$set": {"sent": sent}})
    assert annexed()["处理率"] == ["%", "71.43"]


def test_a_singular_does_not_reveal_a_suppressed_number(call):
    enter(call, calls=1)
    call("/sections", {"name": "building", "left": True})
    call("/send", {})
    assert "received 1 help request." in paragraphs(call(headers=ENGLISH))["help"]["text"]
    above = call(f"?organisation_id={VILLAGE}", at=TOWN_PATH, headers=ENGLISH)
    assert "received (withheld) help requests." in paragraphs(above)["help"]["text"]


def test_a_dutys_days_are_no_activities_and_have_their_own_sentence(call, deliver, item):
    days = {f"day{number}": MARCH + timedelta(days=number) for number in range(5)}
    duty = {"title": "妇女之家值班", "duty_id": "d" * 24, "belongs_to": [item]}
    events = [
        talk(name, 0, start, staffed_shift_ids=[shift(name, start)], **duty)
        for name, start in days.items()
    ]
    # Release 0.5 stored a duty's day like any activity. Replaying its event marks it.
    deliver([talk("day0", 0, title=duty["title"], belongs_to=[item])])
    deliver(events)
    rows = paragraphs(call())
    assert "开展活动2场" in rows["held"]["text"]
    assert rows[item]["text"].startswith("助老行动。3月，妇女之家安排志愿者值班，共值班5天。")


def test_a_villages_few_requests_have_no_total_from_which_to_subtract(call):
    enter(call, visits=5, calls=2)
    call("/send", {})
    above = paragraphs(call(f"?organisation_id={VILLAGE}", at=TOWN_PATH)).values()
    text = "".join(row["text"] for row in above)
    assert [words for words in ("来信来访", "来电", "求助", "7件") if words in text] == []


def test_paragraphs_that_release_0_7_kept_apart_or_joined_keep_their_edits(call, store, item):
    call("", {"annexes": []}, method="PATCH")
    sessions, gap = (
        {"figure": name, "about": False, "explicit": True}
        for name in ("held.sessions", f"{item}.sessions.remaining")
    )
    texts = {
        "held": {"zh": ["全年办了", sessions, "场。"]},
        "missed": {"zh": ["还差", gap, "场。"]},
    }
    store.database.reports.update_one({}, {"$set": {"texts": texts}})
    report = call()
    assert section_texts(report, "opening") == {
        "held": "全年办了2场。",
        "volunteers": "1名志愿者累计服务2小时。",
    }
    assert section_texts(report, "shortcomings") == {"missed": "还差1场。"}


def test_co_hosts_are_named_but_nothing_that_locates_a_shelter(call, deliver, item):
    venue = {
        "title": "东街庇护所",
        "type": "shelter",
        "address": "保密",
        "organisation_id": VILLAGE,
    }
    shelter_id = call("/api/v1/places", venue, status=201)["place_id"]
    common = {"belongs_to": [item], "co_hosts": ["东街居委会"]}
    deliver(
        [
            talk(
                "义诊",
                300,
                belongs_to=[item],
                co_hosts=["卫生院", "司法所"],
                revision=2,
                summary_excerpt="量血压",
            ),
            talk("东街陪伴", 90, address=WITHHELD_ADDRESS, **common),
            talk("东街课堂", 95, place_id=shelter_id, **common),
        ]
    )
    report = call()
    text = paragraphs(report)[item]["text"]
    assert "等活动4场" in text
    assert "会同卫生院、司法所在礼堂开展义诊，" in text
    assert "东街" not in str(report)
    assert "together with 卫生院 and 司法所" in paragraphs(call(headers=ENGLISH))[item]["text"]


def test_the_opening_announces_only_what_follows(call):
    without_sessions = paragraphs(call("?half=2"))["held"]["text"]
    assert without_sessions == "现将村妇联工作情况总结如下。"
    url = "/api/v1/reports/2025"
    assert paragraphs(call(url))["held"]["text"].endswith("总结如下。")
    call(f"{url}/sections", {"name": "activities", "left": True})
    report = call(f"{url}/sections", {"name": "outlook", "left": True})
    assert "如下" not in paragraphs(report)["held"]["text"]
    report = call(f"{url}/sentences", {"text": "另有走访。"})
    assert paragraphs(report)["held"]["text"].endswith("总结如下。")


def test_the_annex_withholds_what_the_text_withholds_about_help_requests(call):
    enter(call, calls=5, handled=4, mediated=1)
    text = word_document(call).element.xml
    assert "接到妇女求助5件" in "".join(word_lines(call))
    assert "调解纠纷" not in text
    assert "处理率" not in text
