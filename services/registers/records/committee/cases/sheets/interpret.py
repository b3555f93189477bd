"""Decide what the columns of a committee's list mean, and note what its unused cells say."""

import re
from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple

from services.registers.records.committee import domain
from services.registers.records.committee.cases.sheets.columns import (
    COLUMNS,
    POST_HEADINGS,
)
from services.registers.records.committee.cases.sheets.post_columns import read_post_columns
from shared.imports.captions import TITLE
from shared.imports.choices import KEEP
from shared.imports.columns import (
    has_text,
    parse_yes_no,
)
from shared.imports.headings import normalise_heading
from shared.imports.importer import ParsedRow
from shared.imports.layout import Heading, Layout
from shared.imports.organisations import VILLAGE_HEADINGS
from shared.imports.place_names import level_of, name_key
from shared.imports.questions import Question, ask_to_choose
from shared.imports.reading.person_headings import quote_column
from shared.parsing.date_forms import DATE_OR_SPAN
from shared.parsing.date_words import YEAR
from shared.parsing.marks import TICKS
from shared.refusal import Invalid

# The upper heading, if any, of columns that tick a post:
# 妇联职务 or 任职情况(打√), but not 原任职务.
_ABOVE_TICKS = re.compile(
    rf"(?:妇联|执委会)?(?:现任|担任|当选)?(?:职务|任职|身份)?(?:情况)?(?:\(.*[{TICKS}勾].*\))?"
)
_YEAR = rf"(?=20){YEAR}[年./-]"  # starts a date of this century, unlike the bare number 2025
DATE_IN_TEXT = re.compile(rf"(?={_YEAR}){DATE_OR_SPAN}")
# A note that a member joined after the election: 增补 or 2025年3月接任, but not 2025年3月离任.
_JOINED = re.compile(rf"[增替递]补|补选|{_YEAR}.{{0,8}}(?:接[替任]|[新起]任|[任到][职任]|当选)")
# Words in the heading of a date of taking office, as in 任职时间 or 当选日期.
_TOOK_OFFICE = "任|当选|就职|[起开]始|[进加]入|(?i:since|elected|start)"


class _TableNotes(NamedTuple):
    title: str
    notes: dict[int, str]
    """By row, an unused cell that may say that the member joined after the election."""
    dates: dict[int, str]
    """By row, a date in a column such as 任职时间. The import asks about it."""


def notes_of(source: ParsedRow | Layout) -> _TableNotes:
    return source.findings if isinstance(source.findings, _TableNotes) else _TableNotes("", {}, {})


def interpret(layouts: Sequence[Layout]) -> None:
    """Correct each table's proposed columns, and note its title and its dates of joining."""
    for layout in layouts:
        headings = {normalise_heading(row.name): row for row in layout.headings}
        post_headings = [name for name in POST_HEADINGS if name in headings]
        # Beside a column such as 妇联职务, a plain 职务 is the member's job.
        if "职务" in headings and post_headings:
            layout.assign(headings["职务"], "job")
            layout.assign(headings[post_headings[0]], "post")
        # Drop an annex number such as 附件2： from the titles.
        titles = (
            re.sub(r"^附[件表]\s*[\d一二三四五六七八九十-]*[:：]?", "", t) for t in layout.titles
        )
        title = " ".join([*filter(None, titles)][:2])
        chairs = read_post_columns(layout, COLUMNS)
        layout.findings = _TableNotes(
            title, _find_joining_notes(layout), _find_joining_dates(layout)
        )
        _assign_ticks(layout)
        _ask_about_unused(layout, chairs)
        layout.needs_no_proposal.add(TITLE)  # see CommitteeImporter._find_office


def ticked_post(heading: Heading) -> str:
    return re.sub("^(?:是否为?)?(?:妇联)?", "", name_key("".join(heading.parts[-1:])))


def _assign_ticks(layout: Layout) -> None:
    """Find columns such as 副主席 that hold only ticks. They replace a title with that post."""
    if not layout.headings_of("post"):
        for heading in layout.headings_of(""):
            post = ticked_post(heading)
            above = name_key("".join(heading.parts[:-1]))
            if domain.is_post(post) and _ABOVE_TICKS.fullmatch(above):
                with suppress(Invalid):  # a cell is neither yes nor no
                    ticks = {parse_yes_no(text) for text in layout.texts(heading) if has_text(text)}
                    if True in ticks:
                        layout.assign(heading, "post_tick")
    posts = {*map(ticked_post, layout.headings_of("post_tick"))}
    if any(statement.text in posts for statement in layout.stated.get("post", ())):
        del layout.stated["post"]


def _find_joining_notes(layout: Layout) -> dict[int, str]:
    """Return by row the unused cells that say that a member joined later, such as 2025年3月增补.

    Any other dated note may say that she left. It is included only once the user keeps its row.
    """
    return {
        line.number: text
        for heading in layout.headings_of("")
        for line in layout.data
        if _JOINED.search(text := heading.text_in(line))
        or (
            layout.choices.counted.get(heading.name, {}).get(text) == KEEP
            and DATE_IN_TEXT.search(text)
        )
    }


def _find_joining_dates(layout: Layout) -> dict[int, str]:
    """Return by row an unused date that may be when she took office: "任职时间 2025.3".

    Dates of birth, of joining the Party or League, of starting work and of graduating are skipped.
    """
    return {
        line.number: f"{heading.label} {text}"
        for heading in reversed(layout.headings_of(""))  # a start stands before an end
        if not re.search("生|党|团|工作|毕业|(?i:birth)", heading.label)
        for line in layout.data
        if DATE_IN_TEXT.search(text := heading.text_in(line))
        if DATE_IN_TEXT.fullmatch(text) or re.search(_TOOK_OFFICE, heading.label)
    }


def _ask_about_unused(layout: Layout, chairs: int) -> None:
    """Find an unused column that may give each row its own post or committee, and ask about it.

    ``chairs`` counts the names under a heading 主席.
    """
    posts = [text for heading in layout.headings_of("post") for text in layout.texts(heading)]
    chairs += sum(bool(re.search("(?<!副)主席", text)) for text in posts)  # not 副主席, a deputy
    # Several chairs, or a title such as 各村妇联执委名单, suggest a list of several committees.
    has_several_committees = chairs > 1 or re.search("[村各]|社区", notes_of(layout).title)
    candidates = layout.headings_of("")
    if chairs > 1:
        candidates = candidates + layout.headings_of("workplace")
    place_columns = []
    for heading in candidates:
        if layout.is_chosen(heading):
            continue
        texts = set(layout.texts(heading)) - {""}
        if not posts and _propose_post_column(layout, heading, texts):
            continue
        if len(texts) > 1 and (heading.name in VILLAGE_HEADINGS or all(map(level_of, texts))):
            place_columns.append((len(texts), heading))
    if place_columns and has_several_committees and not layout.headings_of("organisation"):
        _, heading = max(place_columns, key=lambda column: column[0])  # names the most places
        layout.ask(_ask_about_column(layout, heading, "organisation", "任职妇联", "committee"))


def _propose_post_column(layout: Layout, heading: Heading, texts: set[str]) -> bool:
    """Use a column for the posts, or ask about it. Return False if none of its texts is a post."""
    are_posts = [domain.is_post(name_key(text).removeprefix("妇联")) for text in texts]
    if not any(are_posts):
        return False
    is_of_other_time = re.search("[原曾拟前届]", heading.label)  # 原任职务, 拟任职务
    if all(are_posts) and not (layout.sections or is_of_other_time):
        layout.assign(heading, "post")
        layout.stated.pop("post", None)
    else:
        layout.ask(_ask_about_column(layout, heading, "post", "妇联职务", "post"))
    return True


def _ask_about_column(layout: Layout, heading: Heading, field: str, zh: str, en: str) -> Question:
    name = heading.name
    label = quote_column(layout, heading)
    kept = layout.fields.get(name, "")
    labels = {field: ("是，以此列为准", "Yes, follow this column"), kept: ("不是", "No")}
    zh = f"{label}是各人的{zh}吗？"
    en = f"Is {label} her {en}?"
    return ask_to_choose(f"{field} in {name}", zh, en, labels, ("headings", name))
