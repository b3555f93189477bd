"""The wording of an imported rota's questions, their answers, and its reasons for leaving out.

An issue's ``subject`` is a name for "person", YYYY-MM for "month" and "moved", and otherwise the
sheet's own words.
"""

from datetime import date

from services.activities.on_site.add_people.views import describe_departure
from services.activities.staffing.duties.domain import rotas
from services.activities.staffing.duties.domain.rota_days import BY_DATE, BY_WEEKDAY
from services.activities.staffing.duties.domain.rotas import Issue
from shared.pages import Bilingual, t
from shared.people.matching import is_namesake_mark
from shared.rotas.records import AGAIN, COLOURED, LOST_ZERO, STRUCK, UnusedText
from shared.storage.mongo import Document

_SOURCES = {
    "cell": Bilingual("表上", "the text"),
    "days": Bilingual("日期", "the days"),
    "heading": Bilingual("表头", "the heading"),
    "title": Bilingual("标题", "the title"),
    "sheet": Bilingual("工作表名称", "the sheet name"),
    "note": Bilingual("说明", "the note"),
}
# By kind of issue. {} and {0} are its subject, and {1} the names that it concerns.
QUESTIONS = {
    "months": Bilingual(
        "表上有几个月份，这些日期没写是哪个月。是本月的吗？",
        "The rota names several months, and these days name none. Are they in this month?",
    ),
    "weekday": Bilingual(
        "日期和星期对不上，以哪个为准？", "A weekday contradicts its date. Which is right?"
    ),
    "place": Bilingual(
        "表上有几个地点或岗位，哪个是本项值班？",
        "The rota has several posts. Which one is this duty?",
    ),
    "mark": Bilingual("表上的“{}”是什么意思？", "What does “{}” mean?"),
    "remark": Bilingual(
        "{1}处写着“{0}”，还算值班吗？", "“{0}” is written beside {1}. Does the turn count?"
    ),
    "texts": Bilingual(
        "表上这些文字没有读懂，它们影响排班吗？",
        "These texts were not understood. Do they change who is on duty?",
    ),
    "replace": Bilingual(
        "导入的值班表与月历不一致：有的班已排了别人，或排了表上请假的人。是否以导入的表为准？",
        "The imported rota differs from the calendar: some shifts have other people, or "
        "someone who is off. Follow the imported rota?",
    ),
}
NOTES = {
    "no_day": Bilingual(
        "没有找到这些姓名对应的日期。如需排班，请在月历中添加。",
        "No day was found for these names. If they are on duty, add them in the calendar.",
    ),
    "bad_day": Bilingual("没有这一天，请核对日期。", "There is no such day. Check the date."),
    "no_shift": Bilingual(
        "这项值班当天没有这个班次。如需排入，请先“修改值班”；建立值班以前的服务，请用“导入历史时长”。",
        "The duty has no such shift that day. Edit the duty and place them again. "
        "Import service from before the duty began as earlier hours.",
    ),
    "off": Bilingual(
        "表上写的是请假、休息或由别人替班，因此未排入。",
        "Not placed: the rota shows leave, a rest day or a stand-in.",
    ),
    "unread": Bilingual(
        "无法确定这里指的是谁。如需排班或登记请假，请在月历中办理。",
        "It is unclear whom this means. Add the shift or the leave in the calendar if needed.",
    ),
    "leader": Bilingual(
        "表上写的是带班、负责或备班，且此人不在志愿者名单上，因此未排入。",
        "Not placed: this person is in charge or on standby, and is not one of your volunteers.",
    ),
    "note": Bilingual(
        "姓名只出现在说明或留言里，因此未排入。",
        "Not placed: the name appears only in a note or a message.",
    ),
    "signer": Bilingual(
        "此人是制表人、审核人或联系人，因此未排入。",
        "Not placed: this is a signature or a contact.",
    ),
}
ANSWERS = {
    ("weekday", BY_DATE): Bilingual("以日期为准", "The date"),
    ("weekday", BY_WEEKDAY): Bilingual("以星期为准", "The weekday"),
    ("week", rotas.ALL): Bilingual("本月每周都一样", "Every week of the month"),
    ("place", rotas.ALL): Bilingual("都是", "All of them"),
    ("role", rotas.YES): Bilingual("也值班，排入", "Yes, they serve too"),
    ("mark", rotas.YES): Bilingual("值班", "On duty"),
    ("mark", rotas.SKIP): Bilingual("不值班（请假、休息等）", "Not on duty, such as leave"),
    ("remark", rotas.YES): Bilingual("算，排入", "Yes, place it"),
    ("text", rotas.YES): Bilingual("不影响，照此排入", "It changes nothing: place these"),
    ("text", rotas.SKIP): Bilingual("这些都不排入", "Leave all these out"),
    ("texts", rotas.YES): Bilingual("都不影响，排入", "They change nothing: place all"),
    ("texts", rotas.EACH): Bilingual("逐条处理", "Decide one by one"),
    ("replace", rotas.YES): Bilingual("以这张表为准，移出原来的人", "Yes, take the others off"),
    ("replace", rotas.SKIP): Bilingual("保留原来的安排", "Keep the month as it is"),
}


def describe_text(text: UnusedText) -> str:
    if text.text == STRUCK:
        return t(
            "表上有文字被划掉（删除线），它影响以下排班吗？",
            "Some text is struck through. Does that change these?",
        )
    if text.text.startswith(COLOURED):
        return t(
            f"{text.where}等单元格标有颜色，表上又写着“{text.words}”。它影响以下排班吗？",
            f"Cells such as {text.where} are coloured, and the sheet says “{text.words}”. "
            "Does that change these?",
        )
    if text.words == LOST_ZERO:
        return t(
            f"表格软件会把 {text.text}0 存成 {text.text}。以下日期对吗？不对请勾选正确的日期。",
            f"Spreadsheets store {text.text}0 as {text.text}. If the day below is wrong, "
            "tick the right one.",
        )
    if text.needs_days:
        return t(
            f"无法确定“{text.text}”指哪几天，请勾选要排的日期。",
            f"It is unclear which days “{text.text}” means. Tick the days to place.",
        )
    source = _SOURCES[text.source]
    return t(
        f"{source}“{text.text}”影响以下排班吗？",
        f"Do these places count, given {source} “{text.text}”?",
    )


def describe_person(issue: Issue, hint: str) -> str:
    name = issue.subject
    if hint.startswith(AGAIN):
        return t(
            f"同一班写了不止一个“{name}”。是另一个人的请选择，重复的请跳过。",
            f"One shift has “{name}” more than once. Choose the other woman, or skip the repeat.",
        )
    if issue.options[:-1] or is_namesake_mark(hint):
        name += f" ({hint})" if hint else ""
    if issue.options[:-1]:
        return t(f"“{name}”是哪一位？", f"Which “{name}” is meant?")
    return t(f"名单上没有“{name}”，这是谁？", f"Nobody is called “{name}”. Who is this?")


def describe_former(person: Document) -> str:
    name = person["name"]
    state = describe_departure(person)
    return t(f"档案中的{name}{state}，这是谁？", f"The {name} on file {state}. Who is this?")


def describe_heading(issue: Issue) -> str:
    subject = issue.subject
    if issue.kind == "week":
        if subject:
            return t(f"“{subject}”从哪一周算起？", f"Which week is “{subject}”?")
        return t(
            "表上只写了星期，是哪一周的？", "The rota has only weekdays. Which week is it for?"
        )
    if issue.kind == "role":
        if subject:
            return t(f"“{subject}”也算值班吗？", f"Are those under “{subject}” on duty too?")
        return t("隐藏的行或列里也有安排，算值班吗？", "Do the hidden rows or columns count?")
    if subject:
        return t(f"表上的“{subject}”是哪一班？", f"Which shift is “{subject}”?")
    return t("这些姓名没写班次，是哪一班？", "These names have no shift. Which one do they take?")


def name_month(key: str) -> str:
    first = date.fromisoformat(f"{key}-01")
    return t(f"{first.year}年{first.month}月", f"{first:%B %Y}")
