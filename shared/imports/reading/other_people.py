"""Ask whom a row is about, and whose its details are, where it names a second person."""

import re
from collections.abc import Sequence

from shared.imports.choices import Choices
from shared.imports.columns import Column, has_text
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids
from shared.imports.questions import Option, Question, Tick, ask_with_ticks
from shared.people.names import is_form_of_address, is_full_name

_OTHER = "other"
_SAMPLE_SIZE = 50
_DETAIL = re.compile(
    "(?:联系|移动|[居公]民)?(?:电话|手机|方式|身份[证号]|证件)|性别|出生|生日|年龄|phone|mobile"
)
_BACKGROUND = re.compile(
    "(?:家庭|现|居住)?[住地]址|(?:工作)?单位|民族|政治面貌|学历|文化程度|健康|.*关系"
)
_PERSON = re.compile(".*(?:姓名|[人员者童师妈亲长]|干部|领导|主任|对象|配偶|家属|执委|name)")
_NO_SECOND_PERSON = re.compile("曾用名|别名|昵称|拼音|签[名字]|特长|籍贯|是否|[党团]员$")
_NOBODYS_GROUP = re.compile("(?:基本|其他|个人|本人|联系|家庭)(?:信息|情况|方式)?")
CONTACTS = re.compile("家属|亲属|配偶|丈夫|紧急联系|介绍人|推荐人")
ANOTHERS = re.compile(
    "紧急|[父母夫妻]|子女|家[属长人]|配偶|对象|监护|单位|办公|备用|干部|领导|[组队]长"
    "|(?:记录|填[表报]|审核|负责|联系|经办|推荐|介绍|排班|走访|[监计]票)人"
)


def is_own_detail(layout: Layout, heading: Heading) -> bool:
    """Check that neither the heading nor the nearest name to the left points to someone else."""
    own = next(iter(layout.headings_of("name")), heading)
    start = own.position if own.position < heading.position else -1
    between = (item for item in layout.headings if start < item.position < heading.position)
    return "本人" in heading.label or not (
        ANOTHERS.search(heading.label) or any(_names_another(layout, h, own) for h in between)
    )


def quote_column(layout: Layout, heading: Heading) -> str:
    """Name a column with its first cell, as in “结对儿童” 林小雨 (F)."""
    line = layout.sample(heading)
    text = mask_ids(heading.text_in(line))[:20] if line else ""
    return f"“{heading.label}” {text} ({heading.letter})"


def ask_about_other_people(layout: Layout, columns: Sequence[Column]) -> None:
    """Run after the importer's ``interpret``, whose questions and relatives stay as they are."""
    column = next((c for c in columns if c.names_person and layout.headings_of(c.name)), None)
    if not column or layout.is_verbatim or layout.questions:
        return
    named = layout.headings_of(column.name)
    own = next(filter(layout.is_chosen, named), max(named, key=lambda h: bool(layout.sample(h))))
    people = [h for h in layout.headings if h == own or _names_another(layout, h, own)]
    ends = [*(heading.position for heading in people[1:]), layout.headings[-1].position + 1]
    blocks = {
        name: [heading for heading in layout.headings if name.position < heading.position < end]
        for name, end in zip(people, ends, strict=True)
    }
    others = [
        h for h in people if layout.fields.get(h.name) in (None, column.name, "guardian_name")
    ]
    others.remove(own)
    subjects = tuple(word.removesuffix("姓名") for word in column.also if word.endswith("姓名"))
    specific = [h for h in (own, *others) if _whole(h).removesuffix("姓名").endswith(subjects)]
    is_open = not (layout.is_chosen(own) or (column.identifies and own.name in layout.covered))
    rivals = [h for h in others if h in named or (h in specific and own not in specific)]
    if layout.is_on_page and not specific:
        specific = [heading for heading in (own, *rivals) if not CONTACTS.search(heading.label)]
    if specific == [own] and all(len(heading.parts) > 1 for heading in (own, *rivals)):
        groups = {heading.parts[0] for heading in rivals} - {own.parts[0]}
        for heading in (h for h in layout.headings if groups.intersection(h.parts[:1])):
            layout.assign(heading, "")  # 联系户 / 电话 beside 执委 / 姓名
        rivals = [heading for heading in rivals if heading.parts[0] not in groups]
    if is_open and (rivals := [h for h in rivals if not layout.is_chosen(h)]):
        rivals = sorted((own, *rivals), key=lambda heading: heading not in specific)
        layout.ask(ask_who(layout, column.name, rivals))
        for heading in named[1:]:  # so that the choice of a column is not asked as well
            layout.assign(heading, "")
        for heading in (h for name in rivals for h in blocks[name] if _starts_with(_DETAIL, h)):
            layout.assign(heading, "")
            layout.covered.add(heading.name)
        return
    for name in others:
        _drop_details_in_group(layout, own, name)
        _ask_whose(layout, own, name, blocks[name], is_looked_up=column.identifies)


def _drop_details_in_group(layout: Layout, own: Heading, name: Heading) -> None:
    """Leave out what stands under another person's upper heading: 爱心妈妈信息 / 联系电话."""
    group = name.parts[:-1]
    if not group or group == own.parts[:-1] or name.name in layout.fields:
        return
    if _NOBODYS_GROUP.fullmatch("".join(group)):
        return
    for heading in (item for item in layout.headings if item.parts[:-1] == group):
        is_detail = _starts_with(_DETAIL, heading) or _starts_with(_BACKGROUND, heading)
        field = layout.fields.get(heading.name)
        is_confirmed = layout.choices.confirmed.get(f"{name.name} / {heading.name}") == field
        if is_detail and field and not is_confirmed and heading.position > name.position:
            layout.assign(heading, "")
            layout.covered.add(heading.name)


def _whole(heading: Heading) -> str:
    return normalise_heading("".join(heading.parts))


def _starts_with(pattern: re.Pattern[str], heading: Heading) -> bool:
    return bool(pattern.match(normalise_heading("".join(heading.parts[-1:]))))


def _names_another(layout: Layout, heading: Heading, own: Heading) -> bool:
    title = _whole(heading)
    lines = layout.data[:_SAMPLE_SIZE]
    if _NO_SECOND_PERSON.search(title) or _starts_with(_DETAIL, heading):
        return False
    if heading.name in layout.fields and not _PERSON.fullmatch(title):
        return False
    texts = [heading.text_in(line) for line in lines if heading.text_in(line) != own.text_in(line)]
    words = [re.sub(r"\s|[、，(（].*", "", text) for text in texts if has_text(text)]
    words = [word for word in words if 1 < len(word) < 30 and word[0].isalpha()]
    distinct = set(words)
    names = sum(is_full_name(word) or is_form_of_address(word) for word in distinct)
    # A name need not have a surname, but it repeats less than a category does.
    is_varied = _PERSON.fullmatch(title) and 2 * len(distinct) > len(words)
    return bool(is_varied or 2 * names > len(distinct) or (words and title.endswith("姓名")))


def ask_who(layout: Layout, field: str, rivals: Sequence[Heading]) -> Question:
    """Ask which name is the row's. The details before it then belong to the others."""
    options = []
    for chosen in rivals:
        fields = {heading.name: field * (heading == chosen) for heading in rivals}
        before = (heading for heading in rivals if heading.position < chosen.position)
        details = {f"details after {heading.name}": _OTHER for heading in before}
        group = (h for h in layout.headings if h.parts[1:] and h.parts[:-1] == chosen.parts[:-1])
        plain = (h for h in group if h.name in layout.fields and _DETAIL.fullmatch(h.parts[-1]))
        details |= {heading.label: layout.fields[heading.name] for heading in plain}
        label = quote_column(layout, chosen)
        options.append(Option(label, label, Choices(fields, confirmed=details)))
    listed = ", ".join(f"“{heading.label}”" for heading in rivals)
    zh = f"{listed}写的是不同的人。要导入的是哪一位？"
    en = f"{'Several' if rivals[2:] else 'Two'} columns name people: {listed}. Whom is a row about?"
    return Question("person of " + ", ".join(item.name for item in rivals), zh, en, options)


def _ask_whose(
    layout: Layout, own: Heading, name: Heading, block: Sequence[Heading], *, is_looked_up: bool
) -> None:
    """Settle the details after another's name whose headings do not say whose they are."""
    fields = layout.fields
    is_first = name.position < own.position
    elsewhere = {fields.get(h.name) for h in layout.headings if h not in block and layout.sample(h)}
    details = [
        heading
        for heading in block
        if heading.name in fields and layout.sample(heading) and not layout.is_chosen(heading)
        if not fields[heading.name].startswith("guardian_")
        if _starts_with(_DETAIL, heading)
        or (_starts_with(_BACKGROUND, heading) and (is_first or fields[heading.name] in elsewhere))
    ]
    if not details:
        return
    repeated = [heading for heading in details if fields[heading.name] in elsewhere]
    between = block[: block.index(details[0])]
    is_adjacent = not any(
        (h.name in fields or _DETAIL.search(h.name)) and not _starts_with(_BACKGROUND, h)
        for h in between
    )
    is_others = repeated or (is_adjacent and _PERSON.fullmatch(_whole(name)) and not is_looked_up)
    confirmed = layout.choices.confirmed
    key = f"details after {name.name}"
    hers = quote_column(layout, own)
    theirs = quote_column(layout, name)
    ticks = []
    for heading in details:
        field = fields[heading.name]
        label = f"“{heading.label}” ({heading.letter})"
        other = "guardian_phone" * ((fields.get(name.name), field) == ("guardian_name", "phone"))
        choice = confirmed.get(pair := f"{name.name} / {heading.name}") or confirmed.get(key)
        is_hers = choice == field if choice else not is_others
        layout.assign(heading, field if is_hers else other)
        layout.covered.add(heading.name)
        zh = f"{label}是{hers}本人的，不是{theirs}的"
        en = f"{label} is that of {hers}, rather than of {theirs}"
        on = Choices(confirmed={pair: field})
        off = Choices(confirmed={pair: name.label})
        ticks += [] if choice else [Tick(zh, en, on, off, is_hers, is_hers and field == "phone")]
    if not ticks:
        return
    is_unclear = is_others and (repeated != details or not _PERSON.fullmatch(_whole(name)))
    if is_unclear and not layout.is_on_page:
        zh = f"{theirs}之后的哪些列是{hers}本人的？"
        en = f"Which columns after {theirs} are about {hers}?"
        layout.ask(ask_with_ticks(key, zh, en, ticks)._replace(is_proposal=False))
    else:
        layout.offers += ticks
