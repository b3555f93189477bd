"""Collect the guesses made in reading a file, so that the uploader can confirm them.

A column's field needs no confirmation if its values fit the field and its whole heading is
declared, chosen by the uploader or confirmed earlier. Any other field becomes a ``Tick``, a
checkbox such as 奖励金 100 → 时长 100 小时（E3）, whichever rule assigned it. So do units and
values that come from a caption. All ticks form one proposal, the question "Is this read
correctly?".
"""

import re
from collections.abc import Iterator, Sequence
from itertools import islice

from shared.imports.captions import CAPTIONS, SECTION_TITLE
from shared.imports.choices import Choices, digest
from shared.imports.columns import Column, has_text
from shared.imports.headings import is_declared
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids, mask_secret
from shared.imports.questions import Option, Question, Tick, ask_with_ticks
from shared.imports.reading.column_units import units_in_heading
from shared.imports.reading.name_cells import bare_name
from shared.imports.reading.person_headings import ANOTHERS, is_own_detail, says_own
from shared.imports.reading.statements import read_caption
from shared.imports.units import size_of, unit_options, with_unit
from shared.people.names import is_full_name

MEANINGS_KEY = "meanings"
UNUSUAL = "values of "
"""Starts the key that confirms values which do not fit. It holds for one file only."""
_SAMPLE_SIZE = 200
_MAX_QUOTED = 40
_MAX_EXAMPLES = 3
# A word from lists of people who receive care: 户主 (householder), 儿童, but not 用户 (user).
_CARED_FOR = re.compile("(?<![用账])户|儿童|孩|老人|妈|受[助益]|帮扶|慰问")
# A phone heading with a qualifier: 家长电话 or 电话（家）, but not the usual 联系电话.
_QUALIFIED = re.compile("[(（]|.(?<!联系|移动)(?:电话|手机|联系方式)")
_PHONE = re.compile("电话|手机|联系方式")
# An upper heading about the row's own person: 基本信息, 志愿者信息, but not 家长信息 (parent).
_OWN_GROUP = re.compile(
    "(?:[本个]人|人员|志愿者|队员|执委|儿童)?(?:基[本础])?(?:信息|情况|资料)|本人|联[系络]方式"
)
_KINDS = {
    "phone": (r"(?:\+?86)?1[3-9]\d{9}(?!\d)|0\d{9,11}$", ""),
    "identity_number": (r"\d{6}(?:19|20)\d{9}[\dxX]$", ""),
    "sex": ("[男女]性?$", ""),
    "birth_date": (r"(?:19|20)\d\d[./年]?\d[\d./月日]{0,5}$", "生|birth"),
    "address": (r".*\d(?:号|室|幢|栋|单元)|.+[村路街巷弄].*[\d组]$", "门牌|[住址]|房|address"),
}
"""By field, the look of its values and what its heading must contain."""


def list_proposals(
    layouts: Sequence[Layout], columns: Sequence[Column], guesses: Sequence[Tick]
) -> list[Question]:
    """List the proposals of a file. The first one has a checkbox for each of the ``guesses``."""
    proposals = {item.key: item for layout in layouts for item in layout.proposals}
    inferred = ask_with_ticks(
        MEANINGS_KEY, "表格内容这样理解对吗？", "Is this read correctly?", guesses
    )
    return [inferred] * bool(guesses) + [q._replace(is_proposal=True) for q in proposals.values()]


def list_guesses(layouts: Sequence[Layout], columns: Sequence[Column]) -> list[Tick]:
    """List the readings to confirm, adding to the layouts' ``offers`` on the way.

    A guessed column whose values do not fit becomes a blocking question of its layout instead.
    """
    ticks: dict[tuple[str, str], Tick] = {}
    for column in columns:
        for layout in layouts:
            for heading in layout.headings_of(column.name):
                if tick := _check_column(layout, heading, column):
                    ticks.setdefault((heading.label, column.name), tick)
                if tick := _check_unit(layout, heading, column):
                    ticks.setdefault((heading.label, layout.units[heading.name]), tick)
            layout.offers += _offer_unused(layout, column)
        for caption in CAPTIONS:
            if tick := _check_caption(layouts, caption, column):
                ticks[caption, column.name] = tick
    for tick in (tick for layout in layouts for tick in layout.offers):
        ticks.setdefault(("", str(tick.on)), tick)
    return [*ticks.values()]


def propose_name(layouts: Sequence[Layout], columns: Sequence[Column]) -> None:
    """Guess the column of names from its cells, if no table of the file has a heading for it."""
    column = next((c for c in columns if c.required and c.names_person), None)
    if not column or any(layout.problem for layout in layouts):
        return
    if not _list_provided_fields(layouts).isdisjoint((column.name, *column.unless)):
        return
    for layout in (item for item in layouts if not item.is_verbatim):
        match find_name_columns(layout, column):
            case [heading] if not layout.is_chosen(heading):
                layout.assign(heading, column.name)
                if not is_declared(heading, column):
                    first = _sample(layout, heading)[0]
                    layout.offers.append(offer_column(layout, heading, column, first))


def _list_provided_fields(layouts: Sequence[Layout]) -> set[str]:
    """Return the fields that a column or a caption provides, or that an answer would provide."""
    fields: set[str] = set()
    for layout in layouts:
        fields.update(layout.fields.values(), layout.stated, layout.section_fields)
        for question in layout.questions:
            for option in question.options:
                fields.update(option.choices.headings.values())
    return fields


def find_name_columns(layout: Layout, column: Column) -> list[Heading]:
    """List the columns of names that may be the rows' own. One that is half empty is not.

    Most of a candidate's cells must be different full names. Headings that point to someone else,
    such as 家长 (parent), are ruled out. One that starts with 姓名 (name) wins over the others.
    """
    filled = {}
    for heading in layout.headings_of(""):
        texts = _sample(layout, heading)
        if 2 * sum(is_full_name(bare_name(text)) for text in set(texts)) > len(texts):
            filled[heading] = len(texts)
    own = "^姓名" + "|志愿者$|^爱心妈妈$" * ("志愿者姓名" in column.also)
    plain = [h for h in filled if not (ANOTHERS.search(h.label) or is_full_name(h.label))]
    named = [h for h in plain if re.search(own, h.label)]
    plain = [h for h in plain if h in named or not _CARED_FOR.search(h.label)]
    full = [h for h in plain if 2 * filled[h] > max(filled.values())]
    # Where a person has many rows, only the first may name her.
    return [h for h in named if h in full] or (plain if column.identifies else full)


def offer_column(layout: Layout, heading: Heading, column: Column, text: str) -> Tick:
    """Build the tick that gives a column a field, quoting ``text``. No other is proposed."""
    layout.needs_no_proposal.add(heading.name)
    on = Choices({heading.name: column.name})
    off = Choices({heading.name: ""})
    return Tick(*_word_cell(layout, heading, column, text), on, off)


def _offer_unused(layout: Layout, column: Column) -> Iterator[Tick]:
    """Offer the unused columns whose values suit a field that has none. One at most is ticked."""
    if column.name not in _KINDS or any(map(layout.sample, layout.headings_of(column.name))):
        return
    values, words = _KINDS[column.name]
    is_free = True  # no column is ticked for this field yet
    unused = [] if layout.is_person_in_question else layout.headings_of("")
    own_phones = [h for h in unused if says_own(h) and _PHONE.search(h.label)]
    if column.name == "phone" and own_phones:
        unused = own_phones  # even if 本人电话 is empty or declined, no other number is hers
    for heading in (h for h in unused if re.search(words, h.label, re.I)):
        name = heading.name
        texts = _sample(layout, heading)
        fitting = [text for text in texts if re.match(values, re.sub(r"[\s-]", "", text))]
        is_settled = (
            layout.is_chosen(heading) or name in layout.needs_no_proposal or mask_ids(name) != name
        )
        if 2 * len(fitting) > len(texts) and not (is_settled or name in layout.choices.counted):
            is_own = is_own_detail(layout, heading)
            if not (is_free or is_own):
                continue  # such as an emergency contact's phone, once the person's own is found
            is_on = is_free and is_own
            is_open = is_on and _may_reach_another(layout, heading, column)
            yield offer_column(layout, heading, column, fitting[0])._replace(
                is_on=is_on, is_open=is_open
            )
            is_free &= not is_on


def _may_reach_another(layout: Layout, heading: Heading, column: Column) -> bool:
    """Check whether a phone may be someone else's, by its heading or the name to its left."""
    is_qualified = any(map(_QUALIFIED.search, heading.parts[-1:])) and "本人" not in heading.name
    return column.name == "phone" and (is_qualified or not is_own_detail(layout, heading))


def _sample(layout: Layout, heading: Heading) -> list[str]:
    return list(islice(filter(has_text, map(heading.text_in, layout.data)), _SAMPLE_SIZE))


def _check_column(layout: Layout, heading: Heading, column: Column) -> Tick | None:
    """Return the tick that confirms a used column, or None if it needs none or gets a question.

    There are two possible doubts: the heading was guessed, or at least half of the values do not
    fit. One doubt gives a tick. Both give a question that holds up the file.
    """
    name = heading.name
    confirmed = layout.choices.confirmed
    texts = _sample(layout, heading)
    if (
        not texts
        or name in layout.headings_in_question
        or not layout.needs_no_proposal.isdisjoint((name, column.name))
    ):
        return None
    is_named = (
        layout.is_chosen(heading)
        or confirmed.get(heading.label) == column.name
        or (is_declared(heading, column) and name not in layout.needs_proposal)
        or (_is_in_own_group(layout, heading, column) and name not in layout.needs_proposal)
    )
    unfit = [text for text in texts if not column.fits(text)] if column.fits else []
    is_unusual = 2 * len(unfit) >= len(texts) and confirmed.get(UNUSUAL + name) != column.name
    if is_named and not is_unusual:
        return None
    zh, en = _word_cell(layout, heading, column, unfit[0] if is_unusual else texts[0])
    keys = [heading.label, *[UNUSUAL + name] * is_unusual]
    tick = Tick(zh, en, Choices(confirmed=dict.fromkeys(keys, column.name)), Choices({name: ""}))
    if is_named or not is_unusual:
        return tick._replace(is_open=_may_reach_another(layout, heading, column))
    zh += f"？这一列的内容不像“{column.zh}”。"
    en += f"? The values of this column do not look like “{column.en}”."
    options = [Option("不使用此列", "Leave it out", tick.off), Option("是的", "Yes", tick.on)]
    layout.ask(Question(UNUSUAL + name, zh, en, options))
    return None


def _is_in_own_group(layout: Layout, heading: Heading, column: Column) -> bool:
    """Check for a declared heading under a line that adds nothing, as in 基本信息 / 性别."""
    if len(heading.parts) != 2 or column.unit or not _OWN_GROUP.fullmatch(heading.parts[0]):
        return False
    group, title = heading.parts
    if not is_declared(heading._replace(parts=(title,)), column):
        return False
    if column.names_person:
        return sum(other.parts[-1:] == (title,) for other in layout.headings) == 1
    is_beside_name = any(name.parts[:1] == (group,) for name in layout.headings_of("name"))
    return is_beside_name or is_own_detail(layout, heading)


def _check_unit(layout: Layout, heading: Heading, column: Column) -> Tick | None:
    """Propose a unit that a title or a note states, if it changes the amounts."""
    unit = layout.units.get(heading.name)
    if not unit or size_of(unit, column.unit) in (1, None) or not (line := layout.sample(heading)):
        return None
    key = f"{heading.label} ({unit})"
    choices = layout.choices
    if (
        key in choices.confirmed
        or heading.name in choices.units
        or units_in_heading(heading, column)
    ):
        return None
    zh, en = _word_cell(layout, heading, column, heading.text_in(line))
    on = Choices(confirmed={key: column.name})
    off = Choices(units={heading.name: column.unit})
    return Tick(f"单位按标题或备注：{zh}", f"Unit from a title or note: {en}", on, off)


def _word_cell(layout: Layout, heading: Heading, column: Column, text: str) -> tuple[str, str]:
    """Word the reading of one cell, as in 奖励金 100 → 时长 100 小时（E3）."""
    number = next(line.number for line in layout.data if heading.text_in(line) == text)
    text = (mask_secret(text) if column.secret else mask_ids(text))[:_MAX_QUOTED]
    zh = column.zh
    en = column.en
    unit = layout.units.get(heading.name, column.unit)
    if unit and with_unit(text, unit) != text:
        zh += f" {text} {unit}"
        en += f": {text} {dict(unit_options(column.unit)).get(unit, unit)}"
    if own := layout.column_wordings.get(heading.name):
        zh = own[0].replace("{}", zh, 1)
        en = own[1].replace("{}", en, 1)
    address = layout.address(number, heading.position)
    if column.name == "title":  # 摘要 上年结转 would read as one phrase
        return (
            f"“{heading.label}”列（如 {address} 的“{text}”）→ {zh}",
            f"Column “{heading.label}” (“{text}” in {address}) → {en}",
        )
    source = f"{heading.label} {text}"
    return f"{source} → {zh}（{address}）", f"{source} → {en} ({address})"


def _check_caption(layouts: Sequence[Layout], caption: str, column: Column) -> Tick | None:
    """Propose what a caption states. Its confirmation also holds if only numbers change."""
    stated = dict(pair for layout in layouts for pair in _statements(layout, caption, column))
    if not stated:
        return None
    key = f"{caption} {column.name}"
    choices = layouts[0].choices
    wording = digest(*sorted({re.sub(r"\d+", "0", text) for text in stated}))
    if choices.confirmed.get(key) == wording or choices.headings.get(caption) == column.name:
        return None
    zh, en = (
        f"{name} "
        + "; ".join(
            f"“{mask_ids(text)[:_MAX_QUOTED]}” → {getattr(column, language)} "
            + dict(column.options(language)).get(value, value)
            for text, value in islice(stated.items(), _MAX_EXAMPLES)
        )
        + " …" * (len(stated) > _MAX_EXAMPLES)
        for name, language in zip(CAPTIONS[caption], ("zh", "en"), strict=True)
    )
    return Tick(zh, en, Choices(confirmed={key: wording}), Choices(confirmed={key: ""}))


def _statements(layout: Layout, caption: str, column: Column) -> Iterator[tuple[str, str]]:
    """Yield each text of a caption with the value that is taken from it."""
    if column.name in layout.needs_no_proposal or column.is_hint:
        return
    texts = layout.captions[caption]
    read = {text: value for text in texts if (value := read_caption(column, text, False))}
    if caption == SECTION_TITLE and column.name in layout.section_fields:
        yield from read.items()
    statements = {item.text: item for item in reversed(layout.stated.get(column.name, []))}
    for value, statement in statements.items():
        is_asked = statement.unconfirmed or len(statements) > 1 or value in layout.answers.values()
        if statement.caption == caption and not is_asked:
            sources = (text for text in texts if read.get(text) == value or value in text)
            yield next(sources, " ".join(texts)), value
