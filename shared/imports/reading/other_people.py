"""Keep one person's details from being imported as another's, where a row names several people.

A list of volunteers may have the columns 姓名 (name), 结对儿童 (paired child) and 电话 (phone).
That raises two questions, which this module answers from the headings or puts to the uploader:

1. Which column names the person to import? Its heading is called ``own`` throughout.
2. Whose is the phone number? The columns between one name column and the next are that name's
   block, and a detail in another person's block may be that person's.
"""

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
# The start of a heading for a phone, ID number, sex or age: 联系电话. 家长电话 (parent's phone)
# does not start so, and says itself whose it is.
_DETAIL = re.compile(
    "(?:联系|移动|[居公]民)?(?:电话|手机|方式|身份[证号]|证件)|性别|出生|生日|年龄|phone|mobile"
)
# The same for details that identify nobody: 家庭住址 (address), 民族 (ethnicity), 学历 (education).
_BACKGROUND = re.compile(
    "(?:家庭|现|居住)?[住地]址|(?:工作)?单位|民族|政治面貌|学历|文化程度|健康|.*关系"
)
# A heading that ends in a word for a person: 联系人 (contact), 结对儿童, but not 联系人电话.
_PERSON = re.compile(".*(?:姓名|[人员者童师妈亲长]|干部|领导|主任|对象|配偶|家属|执委|name)")
# A column that may look like a second person but is none: 曾用名 (former name), 签名 (signature).
_NO_SECOND_PERSON = re.compile("曾用名|别名|昵称|拼音|签[名字]|特长|籍贯|是否|[党团]员$")
# An upper heading that names no other person: 基本信息 (basic details), but not 家长信息.
_NOBODYS_GROUP = re.compile("(?:基本|其他|个人|本人|联系|家庭)(?:信息|情况|方式)?")
# A relative, emergency contact or referee, who is unlikely to be the person to import.
CONTACTS = re.compile("家属|亲属|配偶|丈夫|紧急联系|介绍人|推荐人")
# A heading that points to someone else: 父亲电话 (father's phone), 填表人 (filled in by).
ANOTHERS = re.compile(
    "紧急|[父母夫妻]|子女|家[属长人]|配偶|对象|监护|单位|办公|备用|干部|领导|[组队]长"
    "|(?:记录|填[表报]|审核|负责|联系|经办|推荐|介绍|排班|走访|[监计]票)人"
)
# A member of the household, who may also be the person to import: 户主 (head of the household).
_HOUSEHOLD = re.compile("户主|老[公伴]|爱人|儿[子媳]|女[儿婿]|亲属|非本人")


def says_own(heading: Heading) -> bool:
    """Check for 本人 (the person herself), as in 本人电话."""
    return bool(re.search("(?<!非)本人", heading.label))


def says_anothers(layout: Layout, heading: Heading) -> bool:
    """Check whether a heading names someone else. 户主电话 does, except beside 户主姓名."""
    own = next(iter(layout.headings_of("name")), heading)
    members = _HOUSEHOLD.findall(heading.label)
    return bool(ANOTHERS.search(heading.label)) or any(word not in own.label for word in members)


def is_own_detail(layout: Layout, heading: Heading) -> bool:
    """Check that neither the heading nor the nearest name to the left points to someone else."""
    own = next(iter(layout.headings_of("name")), heading)
    start = own.position if own.position < heading.position else -1
    between = (item for item in layout.headings if start < item.position < heading.position)
    if says_own(heading):
        return True
    if says_anothers(layout, heading):
        return False
    return not any(_names_another(layout, other, own) for other in between)


def quote_column(layout: Layout, heading: Heading) -> str:
    """Name a column with its first cell, as in “结对儿童” 林小雨 (F)."""
    line = layout.sample(heading)
    text = mask_ids(heading.text_in(line))[:20] if line else ""
    return f"“{heading.label}” {text} ({heading.letter})"


def ask_about_other_people(layout: Layout, columns: Sequence[Column]) -> None:
    """Ask which name column to import or, once that is clear, whose the details are.

    This runs after the importer's ``interpret``, and leaves a table alone that has a question.
    """
    column = next((c for c in columns if c.names_person and layout.headings_of(c.name)), None)
    if not column or layout.is_verbatim or layout.questions:
        return
    matched = layout.headings_of(column.name)
    first_filled = next(filter(layout.sample, matched), matched[0])
    own = next(filter(layout.is_chosen, matched), first_filled)
    blocks = _find_blocks(layout, own)
    others = [
        name
        for name in blocks
        if name != own and layout.fields.get(name.name) in (None, column.name, "guardian_name")
    ]
    # An import that only looks people up, such as that of hours, may have chosen a column already.
    is_decided = layout.is_chosen(own) or (
        column.identifies and own.name in layout.needs_no_proposal
    )

    rivals, preferred = _find_rivals(layout, column, own, others)
    if preferred == [own]:
        rivals = _drop_rival_groups(layout, own, rivals)
    rivals = [heading for heading in rivals if not layout.is_chosen(heading)]

    if rivals and not is_decided:
        candidates = sorted((own, *rivals), key=lambda heading: heading not in preferred)
        layout.ask(ask_who(layout, column.name, candidates))
        for heading in matched[1:]:  # so that the choice of a column is not asked as well
            layout.assign(heading, "")
        for name in candidates:
            _hold_back_details(layout, blocks[name])
        return
    for name in others:
        _drop_details_in_group(layout, own, name)
        _ask_whose(layout, own, name, blocks[name], is_looked_up=column.identifies)


def _find_blocks(layout: Layout, own: Heading) -> dict[Heading, list[Heading]]:
    """Return each column of names, from the left, with the columns up to the next such column."""
    blocks: dict[Heading, list[Heading]] = {}
    block: list[Heading] = []  # the columns before the first name are in nobody's block
    for heading in layout.headings:
        if heading == own or _names_another(layout, heading, own):
            block = []
            blocks[heading] = block
        else:
            block.append(heading)
    return blocks


def _find_rivals(
    layout: Layout, column: Column, own: Heading, others: Sequence[Heading]
) -> tuple[list[Heading], list[Heading]]:
    """Return the columns that could be imported instead of ``own``, and the preferred columns.

    A preferred heading names the kind of person that is imported. If the importer knows the heading
    志愿者姓名 (volunteer's name), then 结对志愿者 (paired volunteer) is preferred to a bare 姓名.
    """
    kinds = tuple(word.removesuffix("姓名") for word in column.also if word.endswith("姓名"))
    preferred = [
        heading
        for heading in (own, *others)
        if _whole(heading).removesuffix("姓名").endswith(kinds)
    ]
    matched = layout.headings_of(column.name)
    rivals = [
        heading
        for heading in others
        if heading in matched or (heading in preferred and own not in preferred)
    ]
    # Preferring anyone but a relative or contact is only a likely guess. It is enough on the review
    # page, where the uploader confirms the result.
    if layout.is_on_page and not preferred:
        preferred = [heading for heading in (own, *rivals) if not CONTACTS.search(heading.label)]
    return rivals, preferred


def _drop_rival_groups(layout: Layout, own: Heading, rivals: list[Heading]) -> list[Heading]:
    """Stop using the columns under a rival's upper heading, and return the remaining rivals.

    Beside 执委 / 姓名 (committee member / name), nothing under 联系户 (assigned household) is used.
    """
    have_upper_headings = all(len(heading.parts) > 1 for heading in (own, *rivals))
    if not have_upper_headings:
        return rivals
    groups = {heading.parts[0] for heading in rivals} - {own.parts[0]}
    for heading in layout.headings:
        if heading.parts and heading.parts[0] in groups:
            layout.assign(heading, "")
    return [heading for heading in rivals if heading.parts[0] not in groups]


def _hold_back_details(layout: Layout, block: Sequence[Heading]) -> None:
    """Neither use nor propose a block's details while it is open whom the row is about."""
    for heading in block:
        if _starts_with(_DETAIL, heading):
            layout.assign(heading, "")
            layout.needs_no_proposal.add(heading.name)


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
            layout.needs_no_proposal.add(heading.name)


def _whole(heading: Heading) -> str:
    """Join and normalise all lines of a heading."""
    return normalise_heading("".join(heading.parts))


def _starts_with(pattern: re.Pattern[str], heading: Heading) -> bool:
    """Match the pattern at the start of the heading's lowest line."""
    return bool(pattern.match(normalise_heading("".join(heading.parts[-1:]))))


def _names_another(layout: Layout, heading: Heading, own: Heading) -> bool:
    """Judge from its heading and first cells whether a column names a second person."""
    title = _whole(heading)
    lines = layout.data[:_SAMPLE_SIZE]
    if _NO_SECOND_PERSON.search(title) or _starts_with(_DETAIL, heading):
        return False
    if heading.name in layout.fields and not _PERSON.fullmatch(title):
        return False
    texts = [heading.text_in(line) for line in lines if heading.text_in(line) != own.text_in(line)]
    # Take the first name of each cell: "王 芳（母亲）、李强" gives 王芳.
    words = [re.sub(r"\s|[、，(（].*", "", text) for text in texts if has_text(text)]
    words = [word for word in words if 1 < len(word) < 30 and word[0].isalpha()]
    distinct = set(words)
    name_count = sum(is_full_name(word) or is_form_of_address(word) for word in distinct)
    is_mostly_names = 2 * name_count > len(distinct)
    # A name need not have a surname, but it repeats less than a category does.
    is_varied = _PERSON.fullmatch(title) and 2 * len(distinct) > len(words)
    return bool(is_varied or is_mostly_names or (words and title.endswith("姓名")))


def ask_who(layout: Layout, field: str, rivals: Sequence[Heading]) -> Question:
    """Ask which name is the row's. The details before it then belong to the others."""
    options = []
    for chosen in rivals:
        fields = {heading.name: field if heading == chosen else "" for heading in rivals}
        before = (heading for heading in rivals if heading.position < chosen.position)
        details = {f"details after {heading.name}": _OTHER for heading in before}
        # Choosing 儿童 / 姓名 also confirms the details under that upper heading: 儿童 / 性别.
        # proposals.py looks these confirmations up by the heading's label, and does not ask again.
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
    """Guess whose the details in another person's block are, and have the guess confirmed.

    ``name`` is the other person's column. ``is_looked_up`` means that the row only finds a stored
    person, instead of creating one.
    """
    details, repeated = _list_unclear_details(layout, own, name, block)
    if not details:
        return
    is_person_heading = bool(_PERSON.fullmatch(_whole(name)))
    follows_name = _is_first_detail(layout, details[0], block)
    # A second phone column is probably the other person's, as is one directly after her name.
    seems_others = bool(repeated) or (follows_name and is_person_heading and not is_looked_up)

    key = f"details after {name.name}"
    ticks = _assign_details(layout, own, name, details, key, seems_own=not seems_others)
    if not ticks:
        return
    is_clearly_others = repeated == details and is_person_heading
    if seems_others and not is_clearly_others and not layout.is_on_page:
        # Away from the review page a proposal may go unanswered, so hold up the file instead.
        own_label = quote_column(layout, own)
        other_label = quote_column(layout, name)
        zh = f"{other_label}之后的哪些列是{own_label}本人的？"
        en = f"Which columns after {other_label} are about {own_label}?"
        layout.ask(ask_with_ticks(key, zh, en, ticks)._replace(is_proposal=False))
    else:
        layout.offers += ticks


def _list_unclear_details(
    layout: Layout, own: Heading, name: Heading, block: Sequence[Heading]
) -> tuple[list[Heading], list[Heading]]:
    """List a block's columns that could be about either person.

    The second list has those of them whose field also has a filled column outside the block.
    """
    is_before_own = name.position < own.position
    fields_elsewhere = {
        layout.fields.get(heading.name)
        for heading in layout.headings
        if heading not in block and layout.sample(heading)
    }
    details = []
    repeated = []
    for heading in block:
        field = layout.fields.get(heading.name)
        if field is None or not layout.sample(heading):
            continue  # nothing is imported from it
        if layout.is_chosen(heading) or field.startswith("guardian_"):
            continue  # its owner is known
        is_repeated = field in fields_elsewhere
        is_unclear_background = _starts_with(_BACKGROUND, heading) and (
            is_before_own or is_repeated
        )
        if _starts_with(_DETAIL, heading) or is_unclear_background:
            details.append(heading)
            if is_repeated:
                repeated.append(heading)
    return details, repeated


def _is_first_detail(layout: Layout, detail: Heading, block: Sequence[Heading]) -> bool:
    """Check that no used column or other detail precedes this one, apart from background."""
    for heading in block[: block.index(detail)]:
        is_used_or_detail = heading.name in layout.fields or _DETAIL.search(heading.name)
        if is_used_or_detail and not _starts_with(_BACKGROUND, heading):
            return False
    return True


def _assign_details(
    layout: Layout,
    own: Heading,
    name: Heading,
    details: Sequence[Heading],
    block_key: str,
    *,
    seems_own: bool,
) -> list[Tick]:
    """Apply the uploader's answer or else the guess to each column. Return a tick per guess."""
    confirmed = layout.choices.confirmed
    own_label = quote_column(layout, own)
    other_label = quote_column(layout, name)
    is_guardian = layout.fields.get(name.name) == "guardian_name"
    ticks = []
    for heading in details:
        field = layout.fields[heading.name]
        column_key = f"{name.name} / {heading.name}"
        # An answer equal to the field means "her own". Any other, such as _OTHER, means not hers.
        answer = confirmed.get(column_key) or confirmed.get(block_key)
        is_own = (answer == field) if answer else seems_own
        if is_own:
            layout.assign(heading, field)
        elif is_guardian and field == "phone":
            layout.assign(heading, "guardian_phone")
        else:
            layout.assign(heading, "")
        layout.needs_no_proposal.add(heading.name)
        if answer:
            continue
        label = f"“{heading.label}” ({heading.letter})"
        tick = Tick(
            zh=f"{label}是{own_label}本人的，不是{other_label}的",
            en=f"{label} is that of {own_label}, rather than of {other_label}",
            on=Choices(confirmed={column_key: field}),
            off=Choices(confirmed={column_key: name.label}),
            is_on=is_own,
            # This overrides ``is_on``: the uploader must answer for a doubtful phone number.
            is_open=is_own and field == "phone",
        )
        ticks.append(tick)
    return ticks
