"""Look up the pinyin of Chinese characters in pypinyin's dictionary.

Importing pypinyin would cost each process 47 MB and 0.15 s, so its data file is searched as text.
"""

import re
import unicodedata
from functools import cache, lru_cache
from importlib.metadata import distribution
from itertools import islice, product
from pathlib import Path

_TONE_MARKS = re.compile("[\u0300\u0301\u0304\u030c]")
# Characters with a special reading as surnames.
SURNAME_READINGS = {
    "单": "shan", "仇": "qiu", "解": "xie", "曾": "zeng", "区": "ou", "查": "zha", "朴": "piao",
    "盖": "ge", "任": "ren", "翟": "zhai", "冼": "xian", "缪": "miao", "晁": "chao", "员": "yun",
    "黑": "he", "秘": "bi", "覃": "qin", "乐": "yue", "种": "chong", "繁": "po", "祭": "zhai",
    "折": "she", "洗": "xian", "召": "shao", "尉": "yu", "长": "zhang", "柏": "bai",
}  # fmt: skip
# Characters with two readings that are both common in given names. Other second readings are left
# out, or 王, which can be read yu, would sound like 于.
_GIVEN_NAME_READINGS = {
    "茜": ("qian", "xi"), "乐": ("le", "yue"), "长": ("chang", "zhang"), "朝": ("chao", "zhao"),
    "柏": ("bai", "bo"), "重": ("chong", "zhong"), "曾": ("ceng", "zeng"), "蔚": ("wei", "yu"),
}  # fmt: skip
_MAX_READINGS = 8


@lru_cache(maxsize=8_000)
def character_readings(character: str) -> tuple[str, ...]:
    """Return a character's readings without tones, the most common first; ü is written v.

    The result is empty if the character is not Chinese.
    """
    dictionary = _dictionary()
    key = b'"%d": "' % ord(character)
    if (position := dictionary.find(key)) < 0:
        return ()
    start = position + len(key)
    entry = dictionary[start : dictionary.index(b'"', start)].decode()
    toneless = _TONE_MARKS.sub("", unicodedata.normalize("NFD", entry))
    return tuple(dict.fromkeys(unicodedata.normalize("NFC", toneless).replace("ü", "v").split(",")))


@lru_cache(maxsize=8_000)
def name_syllables(character: str, is_surname: bool) -> frozenset[str]:
    """Return the readings by which people type a character of a name: 曾 is zeng or ceng."""
    readings = {*(character_readings(character)[:1] or [character])}
    if not is_surname:
        readings.update(_GIVEN_NAME_READINGS.get(character, ()))
    elif character in SURNAME_READINGS:
        readings.add(SURNAME_READINGS[character])
    return frozenset(readings)


def list_pinyin_spellings(name: str) -> set[str]:
    """Return a Chinese name in pinyin without spaces, with the surname first and last.

    >>> sorted(list_pinyin_spellings("范美玲")), list_pinyin_spellings("Ann")
    (['fanmeiling', 'meilingfan'], set())
    """
    if not all(map(character_readings, name)):
        return set()
    choices = [sorted(name_syllables(letter, index == 0)) for index, letter in enumerate(name)]
    spellings = set()
    for syllables in islice(product(*choices), _MAX_READINGS):
        spellings.add("".join(syllables))
        spellings.add("".join(syllables[1:] + syllables[:1]))
    # 吕 is written Lv, Lu, Lü, or Lyu as in a passport.
    return {text.replace("v", vowel) for text in spellings for vowel in ("v", "u", "ü", "yu")}


@cache
def _dictionary() -> bytes:
    """Read the file, which has a line per code point: ``"29579": "wáng,wàng,yù",``."""
    return Path(str(distribution("pypinyin").locate_file("pypinyin/pinyin_dict.json"))).read_bytes()
