"""Find the people whom a line of a list names besides its own, so that none is lost in a remark.

"王芳 和李梅一起" (with 李梅) is read as 王芳 with a remark. 李梅 then gets an entry of her own,
about which the organiser is asked.
"""

import re
from collections.abc import Callable, Collection, Iterator, Sequence

from shared.parsing.text import HAN
from shared.people.group_note_lines import ADULT_RELATIONS, Entry
from shared.people.names import is_full_name

_NAME_LENGTHS = (4, 3, 2)
_AND = "和|跟|与|还有|叫上|喊上"
_BRINGS = "带上?|帮|替|代|换成?"  # these also precede things, as in 带毛巾 (brings a towel)
_COMES_TOO = "一起|一同|也[去来到参报算要]|报名"
# A name that nobody on file has, after "and" or "brings", or before "comes too".
_COMPANION = re.compile(
    rf"(?:(?:{_AND})([{HAN}]{{2,3}}?)|(?:{_BRINGS})([{HAN}]{{3}}))(?:{_COMES_TOO}|也).*"
    rf"|(?:{_AND})([{HAN}]{{2,3}})|(?:{_BRINGS})([{HAN}]{{3}})"
    rf"|([{HAN}]{{2,3}}?)(?:{_COMES_TOO}).*"
)
# A relation before a name, as in 带邻居胡桂英 (brings her neighbour 胡桂英).
_RELATION = re.compile(rf"^(?:{_AND}|{_BRINGS})?我?的?(?:{ADULT_RELATIONS}|女儿|儿子)")
_GRANDCHILD = re.compile("孙[子女]")


def find_second_names(
    entries: Sequence[Entry], list_names: Callable[[], Collection[str]]
) -> list[Entry]:
    """Return a doubtful entry for each name in a remark that has no entry anywhere in the list.

    ``list_names`` returns the names on file, and is called only if some text could hide one. Names
    that have an entry are left out, so that saving a part of the list does not change the result.
    """
    unclear = [entry for entry in entries if entry.remarks or _has_unclear_name(entry)]
    on_file = list_names() if unclear else ()
    seen = {entry.name for entry in entries}
    second = []
    for entry in unclear:
        names = [name for remark in entry.remarks for name in _find_names(remark, on_file)]
        if _has_unclear_name(entry) and entry.name not in on_file:
            # The entry's own question offers the first name, as 黄小燕 for AAA建材黄小燕.
            names = [*_find_names(entry.name, on_file), *names][1:]
        for name in names:
            if name not in seen:
                seen.add(name)
                second.append(Entry(entry.line, name, role=entry.role, is_doubtful=True))
    return second


def find_companion(remark: str) -> str:
    """Return the name of somebody whom the remark brings along, or "".

    >>> [find_companion(remark) for remark in ("袁小芹也去", "还有我妹韩梅", "带毛巾", "毛巾也带")]
    ['袁小芹', '韩梅', '', '']
    """
    match = _COMPANION.fullmatch(_RELATION.sub("和", remark))
    name = next(filter(None, match.groups())) if match else ""
    return name if is_full_name(name) and not _GRANDCHILD.match(name) else ""


def _has_unclear_name(entry: Entry) -> bool:
    return bool(entry.name) and not is_full_name(entry.name)


def _find_names(text: str, on_file: Collection[str]) -> Iterator[str]:
    """Yield the names in a word from left to right, a longer one in place of its beginning.

    >>> [*_find_names("周美娟吴敏", {"周美", "周美娟", "吴敏"})], [*_find_names("和赵小红一起", ())]
    (['周美娟', '吴敏'], ['赵小红'])
    """
    if name := find_companion(text):
        yield name
        text = text.replace(name, " ")
    start = 0
    while start < len(text):
        pieces = (text[start : start + length] for length in _NAME_LENGTHS)
        name = next((piece for piece in pieces if len(piece) > 1 and piece in on_file), "")
        if name:
            yield name
        start += len(name) or 1
