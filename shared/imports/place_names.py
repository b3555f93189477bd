"""The everyday names of places: 青禾村, 青禾 and 青禾村委会 all mean the place of 青禾村妇联.

A name has a proper part (青禾), an ending that shows its *level* (村, village), and perhaps a word
for an *office* (妇联, women's federation). The *place* is the name without the office.
"""

import re
from collections.abc import Container, Iterator

from shared.imports.columns import normalise_code

# The lookbehinds leave the level in place: 青禾村委会 gives 青禾村, and 柯桥街道办 gives 柯桥街道.
_OFFICE = re.compile(
    r"(?:妇女联合会|妇联|妇代会|妇委会|(?<=村)(?:村?民委员会|村?委会?)|居民委员会|居委会"
    r"|(?<=街道)办事处|(?<=街道)办|(?:人民)?政府|党群服务中心|women['’]?sfederation)$"
)
_ENDINGS = {
    "grid": "网格",
    "village": "行政村|村|社区",
    "town": "镇|乡|街道",
    # 区 is a district, except in words such as 社区 (community) and 小区 (housing estate).
    "county": "县|(?<![社小片园校厂景])区",
}
_ENDING = re.compile(f"(?<=..)(?:{'|'.join(_ENDINGS.values())}|市)$")
_LEVEL_WORD = re.compile("|".join(_ENDINGS.values()))
_SECTION_NUMBER = re.compile(
    r"^(?:\([一二三四五六七八九十\d]+\)|[一二三四五六七八九十\d]+[、.)])\s*"
)
# Signs that a title is more than a place's name: 名单 (list), 统计 (statistics), 各村 (each
# village).
_DOCUMENT_WORD = re.compile(
    r"[:]|名单|名册|台账|登记|统计|汇总|一览|情况|志愿者|[各全本某]个?[村镇乡区县]$"
)
# In an address, a village's name may start after a match of the first, and end at one of the
# second.
_ABOVE_VILLAGE = re.compile(r"省|市|县|(?<![社小])区|镇|乡|街道|[/,、;·>-]")
_VILLAGE_END = re.compile(r"村|社区|(?=第?[\d一二三四五六七八九十]+[组队号社])|[(]|$")
# A detail below the village: 3组 (group 3), 8号 (number 8), 2单元 (unit 2).
_STREET = re.compile(r"[\d一二三四五六七八九十](?:[组队号幢栋室弄楼]|单元)|小区|(?:村|社区)[(\d]")
# The end of a text after which a name starts afresh: a place, a date, 关于 (about), or anything but
# a Chinese character. A comma after a bare name continues a list, as in 大岙、青禾村.
_BEFORE_A_NAME = re.compile(
    r"(?:^|[^一-鿿、,/]|(?:省|市|县|区|旗|镇|乡|街道|村|妇联)[、,/和与及]?|年度?|月份?|季度|关于)$"
)
# Words with 村 or 社区 that name no place: 乡村 (countryside), 村民 (villager).
_GENERAL_VILLAGE_WORD = re.compile(
    r"(?:[乡农全本驻进]|文明|示范|平安)(?:村|社区)|村[民级委干两]|[(]社区[)]"
)
_VILLAGE_NAME = re.compile("[一-鿿](?:村|社区)")
_MAX_PLACE_LENGTH = 20
_MAX_ADDRESS_LENGTH = 100


def name_key(text: str) -> str:
    """Normalise a name for comparison: width, case and spaces are ignored."""
    return "".join(normalise_code(text).casefold().split())


def place_of(name: str) -> str:
    """Return the key of the place that an office is named after: 青禾村 for 青禾村妇联."""
    key = name_key(name)
    return _OFFICE.sub("", key) or key


def without_level(place: str) -> str:
    """Return 青禾 for 青禾村. A single character, as in 东村, keeps its ending."""
    return _ENDING.sub("", place)


def level_of(name: str) -> str | None:
    """Return the level that a name's ending shows, if it shows one."""
    place = place_of(name)
    return next(
        (level for level, end in _ENDINGS.items() if re.search(f".(?:{end})$", place)), None
    )


def possible_places(text: str) -> Iterator[str]:
    """Yield the key of each part of a text that ends like a place."""
    key = name_key(text)
    return (key[start:end] for start, end in _spans(key))


def find_places(key: str, known: Container[str]) -> list[tuple[int, int]]:
    """Return the start and end of each known place in a key, by its longest known name.

    >>> find_places("新青禾村、青禾村", {"青禾村", "新青禾村"})
    [(0, 4), (5, 8)]
    """
    starts: dict[int, int] = {}
    for start, end in _spans(key):
        if key[start:end] in known:
            starts.setdefault(end, start)
    return [(start, end) for end, start in starts.items()]


def _spans(key: str) -> Iterator[tuple[int, int]]:
    for match in _LEVEL_WORD.finditer(key):
        for start in range(max(match.end() - _MAX_PLACE_LENGTH, 0), match.start()):
            yield start, match.end()


def can_precede_name(key: str) -> bool:
    """Check that a text cannot be the first part of the name after it, as 东 is of 东青禾村."""
    return bool(_BEFORE_A_NAME.search(key))


def may_name_village(key: str) -> bool:
    """Check a text for something that looks like a village's name."""
    return bool(_VILLAGE_NAME.search(_GENERAL_VILLAGE_WORD.sub(" ", key)))


def split_address(text: str) -> Iterator[tuple[str, str]]:
    """Yield each part of an address that may be a village, after the places that precede it.

    青山镇青禾村3组 has (青山镇, 青禾村), and 桥头3组 has ("", 桥头). 新青禾村 does not have 青禾村.
    """
    key = name_key(text[:_MAX_ADDRESS_LENGTH])
    starts = [0, *(match.end() for match in _ABOVE_VILLAGE.finditer(key))]
    for match in _VILLAGE_END.finditer(key):
        end = match.start() if match[0] == "(" else match.end()
        yield from ((key[:start], key[start:end]) for start in starts if start < end)


def village_of(address: str) -> str:
    """Return the village that an address spells out, known or not: 清禾村 of 青山镇清禾村3组."""
    names = (name for _, name in split_address(address) if level_of(name) == "village")
    return min(names, key=len, default="")


def is_address(text: str) -> bool:
    """Check for a text that says more than a place's name, such as 新民村2组."""
    return bool(_STREET.search(name_key(text)))


def place_in_title(title: str) -> str | None:
    """Return the place in a section title or sheet name such as 一、青禾村（12人）."""
    text = _SECTION_NUMBER.sub("", normalise_code(title))
    text = re.sub(r"\s*(?:\(共?\d+[人名户个]\))?:?$", "", text)
    is_name = len(text) <= _MAX_PLACE_LENGTH and not _DOCUMENT_WORD.search(text)
    return text if is_name and level_of(text) else None
