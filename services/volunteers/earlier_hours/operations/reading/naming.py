"""Decide which column or caption says whose hours a table holds."""

import re
from collections.abc import Sequence

from services.volunteers.earlier_hours.operations.columns import COLUMNS
from services.volunteers.earlier_hours.operations.reading.table import (
    holds,
    label,
    tick_column,
    unchosen,
)
from shared.imports.captions import SHEET_NAME, TITLE
from shared.imports.choices import KEEP, SKIP, Choices
from shared.imports.columns import has_text, normalise_code
from shared.imports.layout import Heading, Layout, Statement
from shared.imports.questions import Tick
from shared.imports.reading.name_lists import split_names
from shared.imports.reading.other_people import ANOTHERS, ask_who, quote_column
from shared.imports.reading.proposals import find_name_columns
from shared.people.names import is_full_name

_NAME = "[\u4e00-\u9fff·]{2,4}"
_NOT_A_NAME = re.compile(
    r"表|汇总|明细|[合总统累]计|时[长数]|志愿|服务|活动|记录|名[单册]|台账|数据|说明|目录|封面|模板|个人"
    r"|存[折取入]|流水|银行|兑换|支取|余额|积分|登记|签到|考勤|值班"
    r"|[年月村镇乡队组]$|社区|街道|季度"
)
_LABELLED = {
    "name": re.compile(
        rf"(?:姓 *名|志愿者|户 *名|储户|name) ?: ?({_NAME}|[a-z]+(?: [a-z]+)*(?! ?:))(?!\w)", re.I
    ),
    "phone": re.compile(r"(?:手机|电话)(?:号码?)? ?: ?(1\d{10})"),
    "number": re.compile(r"志愿者编号 ?: ?([a-z\d-]+)", re.I),
    "identity_number": re.compile(r"身份证(?:号码?)? ?: ?(\d{17}[\dx])", re.I),
}
_VOLUNTEER = re.compile(
    "(?:结对|帮扶|服务|巾帼|值[班勤守])?(?:志愿者|义工|爱心妈妈|(?:服务|帮扶|走访)人)(?:信息)?(?:姓名)?"
)
_WORKER = re.compile(
    "(?:上门|值[班勤守]|执勤|出勤|参[加与]|服务|帮扶|走访|巡[查逻河]|签到|领[款取]|结对)(?:人员?|者)(?:姓名)?"
    "|[队组成]员(?:姓名)?"
)
_LIKELY_WORKER = re.compile("[^未缺假替代被受]*(?:志愿者|义工|[队组]员)(?:姓名|名单)?")
_BYSTANDER = re.compile("对象|群众|老人|儿童|户|记录|填[表报]|审|未|缺|请假|地点")
_CLERK = re.compile(
    "(?:记[录账]|登记|填[表报]|制表|录入|审[核批]|复核|证明|见证|验收|经[办手])"
    "(?:人员?|[员者])(?:签[字名]|姓名)?"
)
_SIGNER = re.compile("经[办手]|记账|签[字名]|[审复]核|见证")
_OWN_NAME = re.compile("[姓户]名|名字|谁|本人|储户|[会队组成学]员|志愿者")
_NAME_COLUMN = next(column for column in COLUMNS if column.name == "name")
_PERSON = re.compile("(?:[人者员名长]|妈妈|对象|义工|干部|执委|儿童|户主)$")
_SUBSTITUTE = re.compile("(?<!被)(?:[替代顶换][班岗值]|[代顶]替|替[补换])|实际.*[人员者]")
_NAMES = re.compile(rf"{_NAME}(?:[、，,\s]+{_NAME})*")


def name_by_columns(layouts: Sequence[Layout]) -> None:
    """Find the person of a table without 姓名 in a column such as 值班人员."""
    for layout in () if any(map(has_person, layouts)) else layouts:
        unused = unchosen(layout)
        workers = [item for item in unused if _WORKER.fullmatch("".join(item.parts))]
        if layout.is_on_page and not workers:
            likely = (item for item in unused if _LIKELY_WORKER.fullmatch(item.label))
            workers = [item for item in likely if not ANOTHERS.search(item.label)]
        for heading in [*filter(_says_volunteer, unused)] or workers * (len(layouts) == 1):
            layout.assign(heading, "name" * holds(layout, heading, _NAMES.fullmatch))


def name_by_captions(layouts: Sequence[Layout]) -> None:
    """Find the person of a table without a column for her in form lines, the title or its name."""
    listed = {
        text
        for layout in layouts
        for item in layout.headings_of("name")
        for text in layout.texts(item)
    }
    for layout in layouts:
        if not layout.fields or has_person(layout):
            continue
        text = normalise_code(" ".join(layout.titles))
        text = re.sub(r"(姓名|手机号|身份证号|志愿者编号) (?!:)", r"\1:", text)
        for field, pattern in _LABELLED.items():
            if (match := pattern.search(text)) and not layout.headings_of(field):
                layout.stated[field] = [Statement(TITLE, match[1])]
        name = layout.sheet_name.strip("0123456789.、 ")
        is_name = re.fullmatch(_NAME, name) and not _NOT_A_NAME.search(name)
        is_name = is_name and not _lists_people(layout, name, is_alone=len(layouts) == 1)
        if name in listed or (is_name and not listed):
            layout.stated.setdefault("name", [Statement(SHEET_NAME, name)])
        elif (match := re.match(rf"({_NAME}?)(?:同志)?的?(?:个人)?志愿服务", text)) and (
            match[1] in listed or not (listed or _NOT_A_NAME.search(match[1]))
        ):
            layout.stated.setdefault("name", [Statement(TITLE, match[1])])


def _lists_people(layout: Layout, sheet_name: str, *, is_alone: bool) -> bool:
    """Check for a column of names that is likelier to be the rows' own than the sheet's name.

    The sheets 王兰 and 李梅 are theirs, whoever else they name. 文明实践 is nobody.
    """
    if not layout.is_on_page or (is_full_name(sheet_name) and not is_alone):
        return False
    columns = [item for item in find_name_columns(layout, _NAME_COLUMN) if not _is_clerk(item)]
    if is_full_name(sheet_name):  # 李家湾 only reads like a name
        return any(_OWN_NAME.search(item.label) for item in columns)
    return bool(columns)


def _is_clerk(heading: Heading) -> bool:
    return bool(_CLERK.fullmatch(heading.label) or _SIGNER.search(heading.label))


def has_person(layout: Layout) -> bool:
    given = {*layout.fields.values(), *layout.stated, *layout.section_fields}
    return not given.isdisjoint(("name", "number"))


def offer_substitutes(layout: Layout) -> None:
    """Offer to put a substitute in her row's name cell, without the other person's numbers."""
    named = layout.headings_of("name")
    if len(named) != 1 or not all(
        has_text(t) and t not in "同上同前〃" for t in layout.texts(named[0])
    ):
        return  # the rows below would inherit her name
    for other in (item for item in unchosen(layout) if _SUBSTITUTE.search(item.label)):
        lines = [line for line in layout.data if has_text(other.text_in(line))]
        if not holds(layout, other, is_full_name):
            continue
        layout.covered.add(other.name)
        edits = {
            layout.address(line.number, item.position): other.text_in(line) * (item in named)
            for line in lines
            for item in layout.headings_of("name", "number", "phone", "identity_number")
            if other.text_in(line) != named[0].text_in(line)
        }
        if edits and (key := f"substitutes in {layout.key} {other.letter}") not in layout.answers:
            zh, en, *_ = tick_column(layout, other, "name")
            zh += f"，不记给“{label(named)}”（{len(lines)} 行）"
            en += f", and not “{label(named)}” (rows: {len(lines)})"
            on = Choices(cells=edits, answers={key: KEEP})
            off = Choices(answers={key: SKIP})
            layout.offers.append(Tick(zh, en, on, off, is_open=True))


def offer_companions(layout: Layout) -> None:
    """Ask whether the people beside a list of participants, such as its leader, served too."""
    named = layout.headings_of("name")
    others = [item for item in unchosen(layout) if not _BYSTANDER.search(item.label)]
    others = [
        h
        for h in others
        if holds(layout, h, lambda text: any(map(is_full_name, split_names(text))))
    ]
    lists = _list_names(layout, named[0]) if others and len(named) == 1 else []
    if not (all(lists) and any(names[1:] for names in lists)) or layout.merges_in(named[0]):
        return  # a blank or merged cell would inherit the people added above it
    for other in (item for item in others if item.name not in layout.covered):
        layout.covered.add(other.name)
        rows = [*zip(layout.data, lists, _list_names(layout, other), strict=True)]
        added = [name for _, names, more in rows for name in more if name not in names]
        key = f"companions in {layout.key} {other.letter}"
        # Two offers at once would overwrite each other's cells.
        if added and key not in layout.answers and not any(t.on.cells for t in layout.offers):
            edits = {
                layout.address(line.number, named[0].position): "、".join(dict.fromkeys(own + more))
                for line, own, more in rows
            }
            on = Choices(cells=edits, answers={key: KEEP})
            off = Choices(answers={key: SKIP})
            who = quote_column(layout, other)
            zh = f"{who} → 也参加了服务，计入时长"
            en = f"{who} → served too, and gets hours"
            layout.offers.append(Tick(zh, en, on, off, is_on=False, is_open=True))


def _list_names(layout: Layout, heading: Heading) -> list[list[str]]:
    """List the names in each row, with those from above for a ditto mark or a merged cell."""
    merged = {n + 1 for merge in layout.merges_in(heading) for n in range(merge.top, merge.bottom)}
    lists: list[list[str]] = [[]]
    for line, text in zip(layout.data, layout.texts(heading), strict=True):
        is_above = text in ("同上", "同前", "〃") or (line.number in merged and not text)
        lists.append(lists[-1] if is_above else split_names(text) * has_text(text))
    return lists[1:]


def choose_volunteer(layout: Layout) -> None:
    """Ask who gets the hours where a row names two people, and its headings leave a doubt."""
    named = layout.headings_of("name")
    if not named or any(map(layout.is_chosen, named)) or all(map(_says_volunteer, named)):
        return
    used = next((item for item in named if item.name == "姓名"), named[0])
    rivals = [
        item
        for item in layout.headings_of("name", "")
        if _PERSON.search(item.label) and not layout.is_chosen(item)
        if item in named or not (item.name in layout.covered or _CLERK.fullmatch(item.label))
        if holds(layout, item, _NAMES.fullmatch)
        and any(item.text_in(line) not in ("", used.text_in(line)) for line in layout.data)
    ]
    if not rivals:
        return
    people = sorted([used, *rivals], key=lambda item: not _says_volunteer(item))
    for heading in (item for item in named if item != used):
        layout.assign(heading, "")
    if people[0] != used or (len(named) > 1 and [h.parts[-1] for h in named].count("姓名") != 1):
        layout.ask(ask_who(layout, "name", people))
    else:
        tick = tick_column(layout, used, "name")
        others = label(rivals)
        zh = f"{tick.zh}，不记给“{others}”"
        en = f"{tick.en}, and not “{others}”"
        layout.offers.append(tick._replace(zh=zh, en=en))


def _says_volunteer(heading: Heading) -> bool:
    return bool(_VOLUNTEER.fullmatch("".join(heading.parts)))
