"""Take apart the text of a name cell: several names, a remark, a phone number, or no person.

>>> split_remark("王芳（队长）"), split_phone("王芳：13800138000")
(('王芳', '队长'), ('王芳', '13800138000'))
>>> names_nobody("暂缺")  # vacant
True
"""

import re
from collections.abc import Sequence

from shared.parsing.cells import split_list
from shared.parsing.text import HAN
from shared.people.names import DOUBLE_SURNAMES, is_full_name

_CHINESE = re.compile(f"[{HAN}、;；]")
_SHORT = re.compile(f"[{HAN}]{{1,3}}")
# Chinese words between spaces: "王秀英 李桂兰", but not "欧阳 娜娜", where 欧阳 is a surname.
_SPACED = re.compile(rf"(?!(?:{DOUBLE_SURNAMES})\s)[{HAN}]{{2,3}}(?:\s+[{HAN}]{{2,3}})+")
# The sign between two names: 王芳/李梅, 王芳和李梅, but not the 和 (and) in the name 王和平.
_JOINER = re.compile(r" ?[/／&＆+＋] ?|(?<=\S\S)[和及与](?=\S\S)|\s+")
# A name of two characters that is spaced out to line up: "王 芳".
_PADDED = re.compile(r"(?<!\S)(\S)\s+(\S)(?!\S)")
# Characters of transcribed names, in which a space may separate parts of one name: 扎西 卓玛.
_TRANSCRIBED = re.compile("[玛嘎措姆尔提]|古丽")
_NOBODY = re.compile(
    r"(?!暂无$)[暂待拟].+|.*(?:缺|待[定补]).*|空[位岗额白]|未[定知配设选].*|无人"  # 暂缺 (vacant)
    r"|不详|姓名|[\W\d_年月日至x]+|vacan(?:t|cy)|tb[adc]|unknown"  # a placeholder or a date
    r"|.*[。；：:*＊].*"  # a sentence, or 王*芳 (masked)
    r"|若干.?|.*[\d两二三四五六七八九十][人名户]|.{2,}等人?|全体.*"  # 12人 (a count), 全体 (all)
    r"|(?:[专兼挂]职)?副?(?:主席|[执常]委|队长)"  # 副主席 (a post)
    r"|.*(?:妇联|委员?会|服务队|社区|公司|学校)",  # 村妇联 (an office)
    re.I | re.S,
)
# A sex, ethnicity or post, which can be dropped from a name: 女, 回族, 队长 (team leader).
ROLE = re.compile(
    r"[男女兼挂]|(?:女[，,、 ]?)?.{1,4}族|副?(?:[队组站]长|主席)|[队党]员|[专兼挂]职|户主"
)
# A name and a remark in brackets, a role or a long number: 王芳（已退出）, "王芳 队长".
_REMARK = re.compile(
    rf"([^(（]+?)(?:\s*[(（](?=.+[)）]$)|(?<=\S\S)[\s，,/-]+(?=(?:{ROLE.pattern})$)|\s*(?=\d{{7}}))"
    r"([^()（）]+)[)）]?"
)
# A name and a phone number: 王芳：13800138000, 王芳（电话13800138000）.
_WITH_PHONE = re.compile(
    rf"([{HAN}] {{0,2}}[{HAN}·]{{1,15}}?)[\s:：,，/／(（—-]{{0,9}}"
    "(?:(?:联系)?(?:电话|手机)号?码?[:： ]*)?"
    r"(1[3-9]\d(?:[ -]?\d{4}){2}|0\d{2,3}-?\d{7,8})[)）]?"
)
# A relative of the named person, whose phone is not her own: 王芳丈夫 (王芳's husband).
_RELATIVE = re.compile("..(?:丈夫|老[公伴]|爱人|家[属长人]|[父母]亲|儿子|女儿|[爸妈爷奶婆])")
_MAX_NAME_LENGTH = 200


def split_names(text: str) -> list[str]:
    """Split a cell that lists several people. One name with a space or comma stays whole.

    >>> split_names("王秀英、李桂兰"), split_names("王秀英 李桂兰")
    (['王秀英', '李桂兰'], ['王秀英', '李桂兰'])
    >>> [split_names(name) for name in ("王 芳", "欧阳 娜娜", "扎西 卓玛", "Smith, Jo")]
    [['王 芳'], ['欧阳 娜娜'], ['扎西 卓玛'], ['Smith, Jo']]
    """
    items = split_list(re.sub(r"\s?·\s?", "·", text)) if _CHINESE.search(text) else [text]
    if any(len(item) < 2 or ROLE.fullmatch(item) for item in items):
        return [text]  # one person with a detail: 王芳，女
    names: list[str] = []
    for item in items:
        joiner = _JOINER if _CHINESE.search(item) else r" ?[&/,] ?| and "
        words = re.split(joiner, _PADDED.sub(r"\1\2", item))
        if len(words) > 1 and _are_separate_names(item, words):
            names += words
        else:
            names.append(item)
    return names


def _are_separate_names(text: str, words: Sequence[str]) -> bool:
    """Check whether the words of ``text`` are several people rather than parts of one name."""
    is_name = [is_full_name(word) and not re.fullmatch(DOUBLE_SURNAMES, word) for word in words]
    if not _SPACED.fullmatch(text) or ROLE.fullmatch(words[-1]):
        return all(is_name)
    # Short Chinese words between spaces may be a list even if some are not recognised as names.
    if len(words) > 2:
        return True
    is_pair = all(is_name) or (any(is_name) and len("".join(words)) > 4)
    return is_pair and not _TRANSCRIBED.search(text)


def split_phone(text: str) -> tuple[str, str]:
    """Split 王芳：13800138000. Any other text is returned whole, with no phone."""
    match = _WITH_PHONE.fullmatch(text)
    return (match[1], match[2]) if match and not _RELATIVE.search(match[1]) else (text, "")


def split_remark(text: str) -> tuple[str, str]:
    """Split 王芳（队长） into 王芳 and 队长. Any other text is returned whole, with no remark."""
    match = _REMARK.fullmatch(text) if 3 < len(text) <= _MAX_NAME_LENGTH else None
    return (match[1], match[2]) if match else (text, "")


def bare_name(text: str) -> str:
    """Return 韩雪 for 韩　雪, 韩雪（队长） or 韩雪 13800138000."""
    name, _ = split_phone(text)
    name, _ = split_remark(name)
    return _PADDED.sub(r"\1\2", name)


def names_nobody(text: str) -> bool:
    """Check for a vacancy, a count, an office, a masked name or a sentence."""
    if any(is_full_name(split_phone(name)[0]) for name in split_names(text)):
        return False
    name, _ = split_remark(text)
    return bool(_NOBODY.fullmatch("".join(name.split()).strip("()（）")))


def is_plain_name(text: str) -> bool:
    """Check quickly for up to three Chinese characters that need no splitting or question."""
    return bool(_SHORT.fullmatch(text)) and not _NOBODY.fullmatch(text)
