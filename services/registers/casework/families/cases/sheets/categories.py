"""The everyday and official names of a family's situations, in cells, headings and titles.

The cell 低保户 and the title 农村低保名单 both mean "low_income", a key of ``FAMILY_TYPES``.
"""

import re
from collections.abc import Iterator, Mapping, Sequence

from services.registers.casework.families.domain import FAMILY_TYPES
from shared.imports.choices import Choices, digest
from shared.imports.columns import CellUnreadable, parse_labels
from shared.imports.layout import Layout
from shared.imports.organisations import name_key
from shared.imports.questions import Tick, unknown_value
from shared.parsing.cells import split_list

_SYNONYMS = {
    "single_parent": ("单亲母亲", "单亲妈妈"),
    "illness": ("大病", "重大疾病", "重特大疾病", "重疾"),
    "cancer": ("乳腺癌", "宫颈癌"),
    "disability": ("重度残疾", "重残"),
    "low_income": ("低保", "农村低保", "城市低保", "城乡低保", "最低生活保障", "低保边缘", "低边"),
    "destitute": ("特困", "五保", "特困救助供养", "分散供养特困", "集中供养特困", "五保供养"),
    "left_behind": ("农村留守儿童", "留守学生", "留守女童"),
    "left_behind_woman": ("农村留守妇女",),
    "unsupported": ("事实无人抚养", "事实孤儿"),
    "child_in_need": ("困境未成年人",),
    "orphan": ("散居孤儿", "社会散居孤儿"),
    "disabled_child": ("重残儿童", "重度残疾儿童", "残障儿童"),
    "ill_child": ("大病儿童",),
    "elderly": ("独居老人", "空巢老年人", "独居老年人", "空巢独居老人", "独居空巢老人"),
}
_INEXACT = re.compile("(?<!空巢)独居老年?人")
"""The synonyms that do not imply their situation, but are only nearest to it."""
_TYPE_BY_TERM = {
    name_key(term): key
    for key, labels in FAMILY_TYPES.items()
    for term in (key, *labels, *_SYNONYMS.get(key, ()))
}
_GROUP_NOUN = re.compile("(?:家庭|对象|人员|人口|患者|妇女|人|户)$")
# The longest terms come first, so that 残疾儿童 is not read as 残疾.
_TERM_IN_TITLE = re.compile(
    "|".join(
        sorted((t for t in _TYPE_BY_TERM if not t.isascii() and t != "其他"), key=len, reverse=True)
    )
)
# The Disabled Persons' Federation as the author of a list, which does not imply a disability.
_ISSUER = re.compile("残疾人(?:联合会|协会)|残联")
# Signs that a title's situation may not hold for every row: 低保等困难家庭, 低保退出名单.
_OTHER_SITUATION = re.compile(
    "留守|困境|困难|流动|空巢|独居|[孤残病癌等非]|退出|取消|停发|排查|筛查|申请"
)
# Words that negate or weaken a phrase, as in 未享受低保. Its checkbox starts unticked.
_DOUBT = re.compile("[非不未无没否曾原拟疑愈]|退出|取消|停|查|申请")
# With more phrases than this, none is offered: nobody would review so many checkboxes.
_MAX_PHRASES = 60
OPTIONS = [(key, zh, en) for key, (zh, en) in FAMILY_TYPES.items()]


def type_named(text: str) -> str | None:
    """Return the situation that a whole text names: 低保, 低保户 and 低保对象 are the same."""
    term = name_key(text)
    return _TYPE_BY_TERM.get(term) or _TYPE_BY_TERM.get(_GROUP_NOUN.sub("", term))


def type_in_title(title: str) -> str | None:
    """Return the situation of everyone under a title, unless it also hints at another.

    The result is its Chinese label, not its key, because it is then parsed like a cell.
    """
    if named := type_named(title):
        return FAMILY_TYPES[named][0]
    text = _ISSUER.sub("", name_key(title))
    types = {_TYPE_BY_TERM[term] for term in _TERM_IN_TITLE.findall(text)}
    is_certain = len(types) == 1 and not _OTHER_SITUATION.search(_TERM_IN_TITLE.sub("", text))
    return FAMILY_TYPES[types.pop()][0] if is_certain else None


def parse_types(text: str, _formats: Sequence[str] = (), field: str = "types") -> list[str]:
    """Parse a list of situations. Raises CellUnreadable, with a question for each unknown one."""
    items = {item: _types_in(item) for item in split_list(text)}
    if unknown := [item for item, types in items.items() if None in types]:
        zh, en = ("/".join(label[n] for label in FAMILY_TYPES.values()) for n in (0, 1))
        options = [*OPTIONS, ("", "不属于困难类型，不导入此项", "Not a situation: leave it out")]
        questions = (unknown_value(field, item, options) for item in unknown)
        raise CellUnreadable(zh=zh, en=en).asking(*questions)
    return [key for types in items.values() for key in types if key]


def lists_type(text: str) -> bool:
    return any(key for item in split_list(text) for key in _types_in(item))


def propose_inexact(layout: Layout, field: str) -> Iterator[Tick]:
    """Yield checkboxes that read 独居老人 as the nearest situation, or unticked as "other"."""
    texts = {text for heading in layout.headings_of(field) for text in layout.texts(heading)}
    items = {item for text in texts for item in split_list(text)}
    for item in sorted(items.difference(layout.choices.values.get(field, ()))):
        if (term := _INEXACT.search(item)) and None not in _types_in(item):
            zh, en = FAMILY_TYPES[_TYPE_BY_TERM[term[0]]]
            on, off = (
                Choices(values={field: {item: _INEXACT.sub(new, item)}}) for new in (zh, "其他")
            )
            yield Tick(f"{term[0]} → {zh}（否则记为其他）", f"{term[0]} → {en} (or Other)", on, off)


def propose_from_needs(layout: Layout, *, of_children: bool) -> None:
    """Offer the situations that the descriptions mention. The texts stay the families' needs."""
    texts = (text for heading in layout.headings_of("needs") for text in layout.texts(heading))
    ticks = {}
    for item in dict.fromkeys(item for text in texts for item in split_list(text)):
        # In a list of children, a bare 留守 means 留守儿童.
        whole = type_named(item) or type_named(item + "儿童" * of_children)
        terms = (_TYPE_BY_TERM[term] for term in _TERM_IN_TITLE.findall(item))
        if types := [whole] if whole else [*dict.fromkeys(terms)]:
            zh, en = (f"“{item}” → " + ", ".join(FAMILY_TYPES[t][n] for t in types) for n in (0, 1))
            on, off = (Choices(answers={_key(item): value}) for value in (" ".join(types), "none"))
            ticks[_key(item)] = Tick(zh, en, on, off, bool(whole) or not _DOUBT.search(item))
    if 0 < len(ticks) <= _MAX_PHRASES:
        layout.offers += (tick for key, tick in ticks.items() if key not in layout.answers)
        layout.section_fields.add("types")  # so that only the families left without one are asked
        # Without section titles there is nothing else to confirm, so suppress that proposal.
        layout.needs_no_proposal.update(["types"] * (not layout.sections))


def accepted_types(needs: str, answers: Mapping[str, str]) -> Iterator[str]:
    """Yield the situations that the uploader confirmed for the phrases in a family's needs."""
    for item in split_list(needs):
        yield from (key for key in answers.get(_key(item), "").split() if key in FAMILY_TYPES)


def _key(phrase: str) -> str:
    return f"situations in {digest(phrase)}"


def _types_in(item: str) -> list[str | None]:
    """Return the situations in an item such as 单亲/低保, with None for each unknown word."""
    types: list[str | None] = []
    for label in parse_labels(item):
        words = [label] if type_named(label) else re.split(r"[\s/／+＋兼]+", label)
        types += map(type_named, filter(None, words))
    return types
