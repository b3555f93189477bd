"""Decide which column or caption says whose hours a table holds.

Usually that is the column 姓名 (name). Without one, it may be a column such as 值班人员 (person on
duty), or a caption: a sheet named 王兰, or the line 姓名：王兰 above the table. In a cell,
同上, 同前 and 〃 mean "as above".
"""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.table import (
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
from shared.imports.reading.name_cells import split_names
from shared.imports.reading.other_people import ask_who
from shared.imports.reading.person_headings import ANOTHERS, quote_column
from shared.imports.reading.proposals import find_name_columns
from shared.people.names import is_full_name

_NAME = "[\u4e00-\u9fff·]{2,4}"  # two to four Chinese characters
# A sheet name that is no person. Matches "汇总" (summary), "李家村" (a village); not "王兰".
_NOT_A_NAME = re.compile(
    r"表|汇总|明细|[合总统累]计|时[长数]|志愿|服务|活动|记录|名[单册]|台账|数据|说明|目录|封面|模板|个人"
    r"|存[折取入]|流水|银行|兑换|支取|余额|积分|登记|签到|考勤|值班"
    r"|[年月村镇乡队组]$|社区|街道|季度"
)
# The lines of a form above the table, such as 姓名:王兰. Group 1 is the value.
_LABELLED = {
    "name": re.compile(
        rf"(?:姓 *名|志愿者|户 *名|储户|name) ?: ?({_NAME}|[a-z]+(?: [a-z]+)*(?! ?:))(?!\w)", re.I
    ),
    "phone": re.compile(r"(?:手机|电话)(?:号码?)? ?: ?(1\d{10})"),
    "number": re.compile(r"志愿者编号 ?: ?([a-z\d-]+)", re.I),
    "identity_number": re.compile(r"身份证(?:号码?)? ?: ?(\d{17}[\dx])", re.I),
}
# Matches "志愿者姓名" (volunteer's name), "帮扶人" (helper); not "帮扶对象" (person helped).
_VOLUNTEER = re.compile(
    "(?:结对|帮扶|服务|巾帼|值[班勤守])?(?:志愿者|义工|爱心妈妈|(?:服务|帮扶|走访)人)(?:信息)?(?:姓名)?"
)
# Matches "值班人员" (person on duty), "队员" (team member); not "联系人" (contact).
_WORKER = re.compile(
    "(?:上门|值[班勤守]|执勤|出勤|参[加与]|服务|帮扶|走访|巡[查逻河]|签到|领[款取]|结对)(?:人员?|者)(?:姓名)?"
    "|[队组成]员(?:姓名)?"
)
# Matches "到场志愿者" (volunteers present); not "请假志愿者" (volunteers on leave).
_LIKELY_WORKER = re.compile("[^未缺假替代被受]*(?:志愿者|义工|[队组]员)(?:姓名|名单)?")
# People who did not serve. Matches "服务对象" (person served); not "带队人" (leader).
_BYSTANDER = re.compile("对象|群众|老人|儿童|户|记录|填[表报]|审|未|缺|请假|地点")
# Matches "记录人" (recorded by), "审核人签字" (checker's signature); not "带队人" (leader).
_CLERK = re.compile(
    "(?:记[录账]|登记|填[表报]|制表|录入|审[核批]|复核|证明|见证|验收|经[办手])"
    "(?:人员?|[员者])(?:签[字名]|姓名)?"
)
# Matches "村长签字" (signed by the village head); not "签到人" (person who checked in).
_SIGNER = re.compile("经[办手]|记账|签[字名]|[审复]核|见证")
# Matches "名字" (name), "会员" (member); not "服务对象" (person served).
_OWN_NAME = re.compile("[姓户]名|名字|谁|本人|储户|[会队组成学]员|志愿者")
_NAME_COLUMN = next(column for column in COLUMNS if column.name == "name")
# A heading over any people. Matches "联系人" (contact), "队长" (leader); not "人数" (head count).
_PERSON = re.compile("(?:[人者员名长]|妈妈|对象|义工|干部|执委|儿童|户主)$")
# Matches "替班人" (substitute); not "被替班人" (person replaced).
_SUBSTITUTE = re.compile("(?<!被)(?:[替代顶换][班岗值]|[代顶]替|替[补换])|实际.*[人员者]")
# Matches "王兰", "王兰、李梅"; not "3人".
_NAMES = re.compile(rf"{_NAME}(?:[、，,\s]+{_NAME})*")


def name_by_columns(layouts: Sequence[Layout]) -> None:
    """Find the person of a table without 姓名 in a column such as 值班人员."""
    if any(map(has_person, layouts)):
        return
    for layout in layouts:
        unused = unchosen(layout)
        workers = [item for item in unused if _WORKER.fullmatch("".join(item.parts))]
        if not workers:
            likely = (item for item in unused if _LIKELY_WORKER.fullmatch(item.label))
            workers = [item for item in likely if not ANOTHERS.search(item.label)]
        candidates = [item for item in unused if _says_volunteer(item)]
        # A heading that says "volunteer" wins. One such as 值班人员 counts only in a file with one
        # table.
        if not candidates and len(layouts) == 1:
            candidates = workers
        for heading in candidates:
            layout.assign(heading, "name" if holds(layout, heading, _NAMES.fullmatch) else "")


def name_by_captions(layouts: Sequence[Layout]) -> None:
    """Find the person of a table without a name column in its titles or its sheet's name.

    The first of these wins:

    1. a labelled line above the table, such as 姓名：王兰;
    2. the sheet's name, such as 王兰 or 3.王兰;
    3. the start of the title, such as 王兰同志的志愿服务 (Comrade Wang Lan's volunteer service).

    ``listed`` holds the cells of the name columns in the file's other tables. If there are any,
    2 and 3 must be among them. Otherwise they only have to look like a name.
    """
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
        # ``setdefault`` lets a labelled name win. In the title's pattern, the ? after _NAME makes
        # its {2,4} lazy, not optional: the name is 王兰, and not 王兰同志.
        if (name and name in listed) or (is_name and not listed):
            layout.stated.setdefault("name", [Statement(SHEET_NAME, name)])
        elif (match := re.match(rf"({_NAME}?)(?:同志)?的?(?:个人)?志愿服务", text)) and (
            match[1] in listed or not (listed or _NOT_A_NAME.search(match[1]))
        ):
            layout.stated.setdefault("name", [Statement(TITLE, match[1])])


def _lists_people(layout: Layout, sheet_name: str, *, is_alone: bool) -> bool:
    """Check whether a column of names, rather than the sheet's name, says whose hours these are.

    Among several sheets, one named 王兰 holds her hours, whoever else it lists. A sheet named
    文明实践 (civic practice) is not named after a person, so its column of names wins.
    """
    if is_full_name(sheet_name) and not is_alone:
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
    """Offer to give a row's hours to the substitute that it names.

    Accepting overwrites the name cell, and clears the replaced person's phone and other numbers.
    """
    named = layout.headings_of("name")
    if len(named) != 1 or not all(
        has_text(t) and t not in "同上同前〃" for t in layout.texts(named[0])
    ):
        return  # a blank or "as above" cell would inherit the substitute from the row above
    for other in (item for item in unchosen(layout) if _SUBSTITUTE.search(item.label)):
        lines = [line for line in layout.data if has_text(other.text_in(line))]
        if not holds(layout, other, is_full_name):
            continue
        layout.needs_no_proposal.add(other.name)
        # Multiplying by a bool gives the substitute for the name cell, and "" for the others.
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
    """Offer to give hours also to the people beside a list of participants, such as its leader."""
    name_columns = layout.headings_of("name")
    others = [
        heading
        for heading in unchosen(layout)
        if not _BYSTANDER.search(heading.label) and holds(layout, heading, _has_full_name)
    ]
    if not others or len(name_columns) != 1:
        return
    [name_column] = name_columns
    participants = _list_names(layout, name_column)
    if not any(len(names) > 1 for names in participants):
        return
    if not all(participants) or layout.merges_in(name_column):
        return  # a blank or merged cell would inherit the people added above it
    for other in others:
        if other.name not in layout.needs_no_proposal:
            layout.needs_no_proposal.add(other.name)
            _offer_to_add_names(layout, other, name_column, participants)


def _has_full_name(text: str) -> bool:
    return any(map(is_full_name, split_names(text)))


def _offer_to_add_names(
    layout: Layout, other: Heading, name_column: Heading, participants: Sequence[list[str]]
) -> None:
    """Offer to append the people in another column to each row's cell of participants.

    The cell edits do the work. The answer, KEEP or SKIP, only keeps the offer from being made
    again.
    """
    rows = [*zip(layout.data, participants, _list_names(layout, other), strict=True)]
    adds_somebody = any(name not in own for _, own, more in rows for name in more)
    key = f"companions in {layout.key} {other.letter}"
    if not adds_somebody or key in layout.answers:
        return
    if any(offer.on.cells for offer in layout.offers):
        return  # two offers at once would overwrite each other's cells
    edits = {
        layout.address(line.number, name_column.position): "、".join(dict.fromkeys(own + more))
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
    """Ask who gets the hours where a row names two people, and its headings leave a doubt.

    A question is needed if the column in use may well be wrong: only a rival's heading says
    "volunteer", or several columns were read as the name and not exactly one is headed 姓名.
    Otherwise, as for 姓名 beside 联系人 (contact), the column stays and an offer confirms it.
    """
    named = layout.headings_of("name")
    if not named or any(map(layout.is_chosen, named)) or all(map(_says_volunteer, named)):
        return
    used = next((item for item in named if item.name == "姓名"), named[0])
    rivals = [item for item in layout.headings_of("name", "") if _is_rival(layout, item, used)]
    if not rivals:
        return
    # A heading that says "volunteer" sorts before a plain 姓名 (name).
    people = sorted([used, *rivals], key=lambda item: not _says_volunteer(item))
    for heading in named:
        if heading != used:
            layout.assign(heading, "")
    is_ambiguous = len(named) > 1 and sum(item.parts[-1] == "姓名" for item in named) != 1
    if people[0] != used or is_ambiguous:
        layout.ask(ask_who(layout, "name", people))
    else:
        tick = tick_column(layout, used, "name")
        others = label(rivals)
        zh = f"{tick.zh}，不记给“{others}”"
        en = f"{tick.en}, and not “{others}”"
        layout.offers.append(tick._replace(zh=zh, en=en))


def _is_rival(layout: Layout, heading: Heading, used: Heading) -> bool:
    """Check whether a column names other people than ``used``, who could be the volunteers."""
    if not _PERSON.search(heading.label) or layout.is_chosen(heading):
        return False
    is_unused = layout.fields.get(heading.name) != "name"
    if is_unused and (heading.name in layout.needs_no_proposal or _CLERK.fullmatch(heading.label)):
        return False
    if not holds(layout, heading, _NAMES.fullmatch):
        return False
    return any(heading.text_in(line) not in ("", used.text_in(line)) for line in layout.data)


def _says_volunteer(heading: Heading) -> bool:
    return bool(_VOLUNTEER.fullmatch("".join(heading.parts)))
