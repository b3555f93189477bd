"""A notice as an official document, on its page and in Word."""

import io

from docx import Document

from tests.integration.registers.notices_and_returns.notices_helpers import FILE

TITLE = "关于报送半年工作情况的通知"


def paper(county, name, path):
    """Return the Word file's paragraphs, after checking that the page has them too."""
    page = county.browser(name, "zh").get(f"/desk/{path}").click(href="/paper$")
    lines = [row.text for row in Document(io.BytesIO(page.click(href="docx").body)).paragraphs]
    shown = "".join(page.html.get_text().split())
    assert [line for line in lines if "".join(line.split()) not in shown] == []
    return lines


def test_the_paper_states_what_is_asked_and_a_recipients_copy_names_no_other(county):
    notice = county.send(title=TITLE, text="请如实填报。", indicators=["screened"], files=[FILE])
    county.context.clock.advance(days=2)
    assert paper(county, "East", county.return_of("East")) == [
        f"County\n{TITLE}",
        "East：",
        "请如实填报。",
        "请于2026年10月9日前报送2026年1月1日至2026年6月30日的统计数据：两癌普查（人次）。",
        "附件：填表说明",
        "County",
        "2026年9月28日",
    ]
    county.ok("County", f"{notice}/withdraw", {})
    title, addressee, *_ = paper(county, "County", notice)
    assert title.endswith("（已撤回）")
    assert addressee in ("East、West：", "West、East：")
    assert county.ok("County", f"{notice}/paper.docx").startswith(b"PK")


def test_a_pasted_document_keeps_its_own_addressee_and_signature(county):
    lines = ["各镇（街道）妇联：", "请准时参会。", "特此通知。", "县妇联", "2026年9月1日"]
    notice = county.send(title=TITLE, text="\n".join([TITLE, *lines]))
    lines.insert(2, "请于2026年10月9日前阅知。")
    assert paper(county, "County", notice)[1:] == lines


def test_a_passed_on_notice_is_followed_by_the_original_under_its_own_issuer(county):
    county.send(title=TITLE, text="请如实填报。", indicators=["screened", "legal_aid"])
    county.pass_on("East")
    lines = paper(county, "Hill", county.return_of("Hill"))
    assert lines[0] == f"East\n转发{TITLE}"
    assert lines[-4:] == [f"County\n{TITLE}", "请如实填报。", "County", "2026年9月28日"]
    assert not any(text in "".join(lines) for text in ("法律援助", "10月9日"))


def test_an_assignment_states_the_recipients_share(county):
    item = {"title": "普法宣讲", "year": 2026, "first_month": 1, "last_month": 12, "sessions": 8}
    key = county.ok("County", "tasks", item | {"organisation_id": county.ids["County"]})["task_id"]
    towns = [county.ids["East"], county.ids["West"]]
    county.ok("County", f"tasks/{key}/hand-down", {"organisation_ids": towns})
    assert "East的目标为：活动场次4场。" in paper(county, "East", county.return_of("East"))
