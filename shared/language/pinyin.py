"""Look up the pinyin of Chinese characters in pypinyin's dictionary.

Importing pypinyin would cost each process 12 MB, so its data file is searched as text instead.
"""

import re
import unicodedata
from functools import cache, lru_cache
from importlib.metadata import distribution
from pathlib import Path

_TONE_MARKS = re.compile("[\u0300\u0301\u0304\u030c]")
# Characters with a special reading as surnames.
SURNAME_READINGS = {
    "单": "shan", "仇": "qiu", "解": "xie", "曾": "zeng", "区": "ou", "查": "zha", "朴": "piao",
    "盖": "ge", "任": "ren", "翟": "zhai", "冼": "xian", "缪": "miao", "晁": "chao", "员": "yun",
    "黑": "he", "秘": "bi", "覃": "qin", "乐": "yue", "种": "chong", "繁": "po", "祭": "zhai",
    "折": "she", "洗": "xian", "召": "shao", "尉": "yu", "长": "zhang", "柏": "bai",
}  # fmt: skip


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


@cache
def _dictionary() -> bytes:
    """Read the file, which has a line per code point: ``"29579": "wáng,wàng,yù",``."""
    return Path(str(distribution("pypinyin").locate_file("pypinyin/pinyin_dict.json"))).read_bytes()
