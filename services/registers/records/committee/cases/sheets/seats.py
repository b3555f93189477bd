"""Read a row's seat from its post, ticks or title, and ask where they disagree."""

import re
from functools import partial

from services.registers.records.committee import domain
from services.registers.records.committee.cases.sheets.columns import (
    OTHER_SEATS,
    seat_in,
)
from services.registers.records.committee.cases.sheets.interpret import (
    notes_of,
    ticked_post,
)
from shared.imports.captions import without_numbering
from shared.imports.columns import (
    CellMissing,
)
from shared.imports.importer import ParsedRow
from shared.imports.place_names import level_of
from shared.imports.questions import unknown_value
from shared.refusal import Invalid

SEAT_LABELS = {zh: (zh, en) for zh, en in (*domain.POSTS.values(), domain.DELEGATE)}
# A federation post within a job title: 东村妇联兼职副主席, but not 工会主席.
_POST_IN_JOB = re.compile(r"(\w*?)妇联(?:党组\w+、)?((?:[专兼挂]职)?副?主席)")


class RowAgainstTitle(Invalid):
    zh = "这一行与表格标题、所选组织或其他行对不上，请核对后再导入。"
    en = (
        "This row does not match the sheet's title, the selected organisation or another row. "
        "Check it before importing."
    )


def stated_post(row: ParsedRow) -> str | None:
    ticked = (ticked_post(p.heading) for p in row.parts if p.field == "post_tick" and p.value)
    return "、".join(filter(None, (*ticked, row.values["post"]))) or None


def choose_post(row: ParsedRow, level: str) -> str | None:
    """Return the member's post. Ask if her section or job suggests another than the title.

    ``level`` is that of the committee's organisation, such as "town".
    """
    post = stated_post(row)
    name = row.values["name"]
    section = row.section.rpartition(" / ")[2]
    job = _POST_IN_JOB.search(f"{row.values['workplace'] or ''}{row.values['job'] or ''}")
    zh = f"{name}担任什么？"
    en = f"What is the post of {name}?"
    choose = partial(row.choose, RowAgainstTitle(field="post"))
    if re.search("候选|人选", notes_of(row).title):
        texts = (
            "这是候选人名单。请跳过未当选的人。",
            "Skip the candidates who were not elected.",
        )
        # The only answer is "yes". The call blocks the row until the user has given it.
        choose("candidates", texts, {"yes": ("其余都已当选", "The rest were elected")})
    if "post" in row.captioned and not seat_in(without_numbering(section)):
        key = f"post of {name} in {row.reference}"
        if re.search(OTHER_SEATS, section):
            return choose(key, (f"“{section}”中的{zh}", f"Under “{section}”: {en}"), SEAT_LABELS)
        # In 东村妇联副主席, job[1] is 东村 and job[2] is 副主席. Ask only if that place is at
        # this committee's level or is unnamed: a village's chair can be a plain town member.
        if job and post == "执委" and (not job[1] or level_of(f"本{job[1]}") == level):
            texts = f"“{job[0]}”{zh}", f"{en} Her job is “{job[0]}”."
            return choose(key, texts, {text: text for text in (job[2], "执委")})
    return post


def seat_of(row: ParsedRow, text: str | None) -> domain.Seat:
    is_delegate = bool(row.values["is_delegate"])
    if not (text or is_delegate):
        key = "members without post"
        wording = "没有写职务的人员担任什么？", "What is the post of those who have none?"
        text = row.answers.get(key) or row.choose(
            CellMissing(field="post"), key, wording, SEAT_LABELS
        )
    try:
        seat = domain.parse_seat(text) if text else domain.Seat(None, is_delegate)
    except domain.PostUnknown as error:
        options = [(value, *label) for value, label in SEAT_LABELS.items()]
        raise error.asking(unknown_value("post", text or "", options, typed=True)) from None
    return seat._replace(is_delegate=seat.is_delegate or is_delegate)
