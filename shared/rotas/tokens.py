"""Cut the text of a cell or line into tokens: names, days, shifts, remarks and punctuation.

"11月2日 上午:王芳(请假)" has the shape "D S:N(O)". The punctuation is ":", ",", "(", ")" and " ".
"""

import re
import unicodedata
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from shared.parsing.clock_times import TIMES_IN_TEXT, read_times
from shared.parsing.days_in_text import (
    DAYS_IN_TEXT,
    MONTHS_IN_TEXT,
    Day,
    continue_day,
    write_in_digits,
)
from shared.parsing.marks import CROSSES
from shared.parsing.text import HAN
from shared.parsing.weekdays import WEEKDAY_SIGNS, WEEKDAYS_IN_TEXT
from shared.people.names import is_form_of_address, is_full_name
from shared.rotas import dates
from shared.rotas.names import KnownNames, cut_into_names
from shared.rotas.records import Slot

NAME = "N"
DATE = "D"
WEEKDAY = "W"
WEEK = "K"
MONTH = "M"
SHIFT = "S"
OFF = "O"  # 请假
INSTEAD = "R"  # 替
ARROW = "A"  # 改为
CHANGE = "C"  # 换班, 待定
LEADER = "L"  # a label such as 带班领导 (supervisor)
SIGNER = "G"  # a label such as 制表人 (prepared by)
HEADING = "H"  # 日期, 值班人员
FILLER = "f"  # a word that adds nothing, such as 值班 (on duty)
DIGITS = "p"  # a phone or another long number
NUMBER = "n"
VENUE = "v"
WORD = "w"
DAY_KINDS = DATE + WEEKDAY + WEEK + MONTH
AXIS_KINDS = DAY_KINDS + SHIFT  # everything that says when
REMARK_KINDS = OFF + INSTEAD + ARROW + CHANGE

MAX_REMARK = 60
NEGATION = re.compile(
    r"[不没无未别勿停改迟退病]|闭[馆园]|除(?!夕)|有事|可能|临时|半天|\b(?:not?|off|leave|sick)\b"
)
_READERS: dict[str, tuple[str, Callable[[str], Slot]]] = {
    "clock": (SHIFT, lambda text: Slot(shifts=(text,))),
    "month": (MONTH, dates.read_month),
    "date": (DATE, dates.read_date),
    "nth": (DATE, dates.read_nth_weekday),
    "week": (WEEK, dates.read_week),
    "weekdays": (WEEKDAY, dates.read_weekdays),
    "shift": (SHIFT, lambda text: Slot(shifts=(dates.SHORT_SHIFTS.get(text, text),))),
}
_REFERENCE = (
    r"(?:昨[天日]|[前上]一[天日]|(?:\d\d?月)?\d\d?[日号]|上?(?:周|星期)[一二三四五六日天]|上周)"
    "(?:[上下]午)?|[上下]午"
)
DITTO = re.compile(
    rf"(?:[和与跟同](?:{_REFERENCE}|上面?)的?(?:人员?)?(?:一样|相同)"
    rf"|(?<![共陪相不合会协连如])同(?:{_REFERENCE}|[上前左])(?:人员)?|照旧)(?![{HAN}])"
)
"""Words that stand for the people of another shift. They are a NAME until dittos.py runs."""
_APART = rf"(?:(?<![{HAN}])|(?<=[日号午天]))"  # before a word of one letter, as in 3日由王芳代班
# The first pattern that matches wins. A key is a kind, or a name that ``_scan`` turns into one.
_PATTERNS = {
    NAME: DITTO.pattern,
    DIGITS: r"(?:\+?86)?1[3-9]\d[ -]?[\d*]{4}[ -]?\d{4}(?!\d)|0\d{2,3}-\d{7,8}",
    "clock": TIMES_IN_TEXT,
    "month": MONTHS_IN_TEXT,
    "date": DAYS_IN_TEXT,
    "nth": dates.NTH_WEEKDAY,
    "week": dates.WEEK,
    "weekdays": WEEKDAYS_IN_TEXT,
    "shift": dates.SHIFT,
    LEADER: "(?:带[班队]|值班|分管|责任|联村|驻村)(?:领导|干部)|带[班队](?:人员?)?|领导"
    "|值班长|总值班|负责人|责任人|督[查导](?:人员?)?|(?:备[班岗勤用]|机动|[候替]补)(?:人员?)?",
    HEADING: "(?:值[班勤守]|执勤|服务|排班)?(?:日期|时间段?|时段|班次|地点|岗位|内容)"
    "|星期几?|周[几次]|(?:值[班勤守]|执勤|服务|参[加与])?(?:人员|志愿者)(?:姓名|名单)?"
    "|值[班勤守][人员]|姓名|序号|备注|开始|结束"
    "|(?:联系|手机)(?:电话|方式|号码?)|电话(?:号码)?|手机|[组成队]员|副?[组队]长|[合小总]计|农历|月份"
    r"|[出考全满]勤|[应实]到|签到|\b(?:date|day|name|time|shift|phone|volunteers?)\b",
    SIGNER: "(?:制表|填表|填报|审核|审批|批准|经办|编制|排班(?=人)|复核)(?![岗组台])[人者]?"
    "|(?:统计|汇总)(?:人|(?=:))|记录人|签[字名章]|盖章"
    rf"|联系人?|联络[人员]|(?<![{HAN}])咨询(?=电话|热线|:)|(?:例如?|示例|格式)(?=[: ])",
    ARROW: f"→|->|=>|[改换][为成由]|{_APART}改(?![{HAN}])",
    CHANGE: rf"对调|互换|调[换整]|(?:[换调][班岗]?|[?{CROSSES}])(?!休)|待定|取消|暂停"
    rf"|(?<![{HAN}])(?:原定?|现)(?![{HAN}])",
    OFF: "请(?:[事病个]|一?[天下])?假|[事病休年产放]假|[调轮公]休|休息"
    "|[来去]不了|缺[勤席岗]|未到岗?|[没不]来|未参加|旷工"
    rf"|[假休缺](?![{HAN}])|\b(?:absent|on leave)\b",
    INSTEAD: "(?:代替|顶替|替换|[替代顶])(?!表)(?:值?班|[岗值])?人?",
    FILLER: "值[班勤守]|执勤|负责|参加|报名|党员|巾帼|元旦|春节|清明|端午|中秋|国庆|劳动节"
    rf"|白露|谷雨|夏至|[廿初][一二三四五六七八九十]|(?<![{HAN}])(?:的?班|[女等吧了])(?![{HAN}])"
    rf"|{_APART}[由请让找](?![{HAN}])|由(?=[{HAN}]{{2,3}}[代替顶])",
    "number": r"\d+[x]?",
    "joiner": rf"[,、;/|&+。\\]|(?<![{HAN}])[和与及跟](?![{HAN}])|\band\b",
    "opening": r"[(\[【〔]",
    "closing": r"[)\]】〕]",
    "colon": "[:=]",
    "letter": rf"[{HAN}·○◯●◎⊙△▲▽▼☆★□■◇◆※*]|[a-z]+",
    "space": r"\s+|.",
}
_TOKEN = re.compile("|".join(f"(?P<{name}>{pattern})" for name, pattern in _PATTERNS.items()), re.S)
_PUNCTUATION = {"joiner": ",", "opening": "(", "closing": ")", "colon": ":", "space": " "}
# Exactly three characters, unless the last is a remark on a shorter name, as in 王芳休.
_LONE_NAME = re.compile(rf"(?<![{HAN}])[{HAN}]{{2}}(?![替代假休换班])[{HAN}](?![{HAN}])")
# A list number, as in "1.王芳", "1. 2日" or "1.11月2日", but not the month of the date 11.2.
_LIST_MARKER = re.compile(r"[①-⒛]|(?<![^\s,;])\d\d?(?:[.、)] ?(?![\d\s])|\. (?=\d)|[.、](?=\d+月))")
_VENUE = re.compile(
    r".+(?:[之微]家|[站岗点室门口村厅馆园校场屋堂区镇乡路街桥所院]|中心|妇联|街道|小学)|[东南西北前后]门"
)
_OFFICE = re.compile("(?:副|..+)(?:主席|主任|书记|队长|会计)")
_NUMBER_ENDING = 3  # from this many digits on, a number is DIGITS, such as the end of a phone


@dataclass(slots=True)
class Token:
    kind: str
    text: str
    slot: Slot = field(default_factory=Slot)
    is_known: bool = False  # a name of one of the office's people
    is_guessed: bool = False  # a word that is a name only by its position
    is_settled: bool = False  # a date such as 8.1 whose day is certain


def shape_of(tokens: Sequence[Token]) -> str:
    return "".join(token.kind for token in tokens)


def select(tokens: Sequence[Token], kinds: str) -> list[Token]:
    return [token for token in tokens if token.kind in kinds]


def quote(tokens: Sequence[Token], max_length: int | None = MAX_REMARK) -> str:
    """Return the text without phone and ID numbers."""
    words = ("…" if token.kind == DIGITS else token.text for token in tokens)
    return " ".join("".join(words).split())[:max_length]


def normalise(text: str) -> str:
    return unicodedata.normalize("NFKC", text).casefold().replace("\ufe0f", "").strip()


def tokenise(text: str, names: KnownNames) -> list[Token]:
    """Cut a text. Known names go first, so that 周一鸣 is no Monday."""
    text = names.unpad(_LIST_MARKER.sub(" ", normalise(re.sub("[①-⒛]", " ", text))).strip())
    tokens: list[Token] = []
    for piece, is_name in names.split(text):
        if is_name:
            tokens.append(Token(NAME, piece, is_known=True))
        elif piece:
            tokens += _scan(write_in_digits(piece))
    tokens = [part for token in _join_letters(tokens) for part in _classify_word(token)]
    for match in re.finditer(r"N ?\(([Nw])\)", shape_of(tokens)):
        token = tokens[match.start(1)]
        if token.text in names.villages and not token.is_known:  # 徐静（青山）
            token.kind = VENUE
    shape = shape_of(tokens)
    tokens = tokens[len(shape) - len(shape.lstrip()) : len(shape.rstrip())]
    _find_listed_days(tokens)
    _keep_other_dittos(tokens)
    _drop_other_rest_days(tokens)
    return tokens


def _drop_other_rest_days(tokens: Sequence[Token]) -> None:
    """Read the bracket of 周一至周五（周末休息） as adding nothing, and not as further days."""
    for match in re.finditer(r"^[^D]*?(W[^DWOC(]*)\((W[W,]*[Ow])\)", shape_of(tokens)):
        rest = tokens[match.start(2) : match.end(2)]
        days_off = {day for token in rest for day in token.slot.weekdays}
        is_rest = re.fullmatch("休息?|闭[馆园]", rest[-1].text)
        before = tokens[: match.end(1)]
        if is_rest and all(days_off.isdisjoint(token.slot.weekdays) for token in before):
            for token in rest:
                token.kind = FILLER
                token.slot = Slot()


def _keep_other_dittos(tokens: Sequence[Token]) -> None:
    """Read the 同上 of 地点：同上 as a word, since it repeats no people."""
    for match in re.finditer("[Hw][ :]*N", shape_of(tokens)):
        last = tokens[match.end() - 1]
        if DITTO.fullmatch(last.text) and not re.search("[人员者名]", tokens[match.start()].text):
            last.kind = WORD


def _scan(text: str) -> Iterator[Token]:
    position = 0
    while match := _TOKEN.match(text, position):
        group = match.lastgroup or ""
        lone = _LONE_NAME.match(text, position) if group == "letter" else None
        if lone and is_full_name(lone[0]) and not re.search("[上下]午|[全白]天|晚上", lone[0]):
            match = lone  # the 代 in the name 李代玉 does not mean "stands in for"
            yield Token(NAME, match[0])
        elif group == "clock" and read_times(match[0]).unused:  # no such time: 上午14点
            yield Token(WORD, match[0])
        elif group in _READERS:
            kind, read = _READERS[group]
            yield Token(kind, match[0], read(match[0]))
        elif group == "number":
            is_long = len(match[0]) >= _NUMBER_ENDING or not match[0].isdecimal()
            yield Token(DIGITS if is_long else NUMBER, match[0])
        else:
            yield Token(WORD if group == "letter" else _PUNCTUATION.get(group, group), match[0])
        position = match.end()


def _join_letters(tokens: Sequence[Token]) -> list[Token]:
    """Join letters into words. One letter beside a name belongs to it: 王芳华 is not 王芳.

    A known name of three characters takes no further one: 孙丽萍来 is 孙丽萍, who comes.
    """
    words: list[Token] = []
    for token in tokens:
        if words and token.kind == words[-1].kind and token.kind in (WORD, " "):
            words[-1].text += token.text
        else:
            words.append(token)
    joined: list[Token] = []
    for token in words:
        pair = [*joined[-1:], token]
        letters = [part for part in pair if part.kind == WORD and len(part.text) == 1]
        is_whole = pair[0].is_known and len(pair[0].text) == 3 and token.text != "·"
        is_beside_name = shape_of(pair) in ("Nw", "wN") and not is_whole
        if is_beside_name and letters and re.match(f"[{HAN}·]", letters[0].text):
            joined[-1] = Token(NAME, pair[0].text + pair[1].text)
        else:
            joined.append(token)
    return joined


def _classify_word(token: Token) -> list[Token]:
    """Read an unknown word as a name, a venue or several names, if it looks like one.

    A full name wins over a venue's ending. 王阿姨 (Auntie Wang) is a name, but a post such as
    副主席 (vice-chair) is not.
    """
    if token.kind != WORD or token.text == "小时":
        return [token]
    if is_full_name(token.text):
        return [Token(NAME, token.text)]
    if _VENUE.fullmatch(token.text) and not NEGATION.search(token.text):
        return [Token(VENUE, token.text)]
    if is_form_of_address(token.text) and not _OFFICE.fullmatch(token.text):
        return [Token(NAME, token.text)]
    parts = re.split("(?<=..)[和与及](?=..)", token.text)
    names = [cut_into_names(part) for part in parts]
    return [Token(NAME, name) for part in names for name in part] if all(names) else [token]


def _find_listed_days(tokens: list[Token]) -> None:
    """Read the bare days of 11月2、9、16日, and the weekday of 11月2日(一)."""
    for match in re.finditer(r"(?:n,)+D|D(?:,n(?![ :]?[Nw]))+|D(?:,n)+$", shape_of(tokens)):
        for token in select(tokens[match.start() : match.end()], NUMBER):
            make_day(token)
    for match in re.finditer(r"(?<=D) ?\(?w|^n ?\(?w", shape_of(tokens)):
        make_weekday(tokens[match.end() - 1])
    before = None
    for token in select(tokens, DATE):
        first = token.slot.first
        if first and before and before.month and not first.month:
            first = continue_day(first, before)
            last = token.slot.last and continue_day(token.slot.last, first, is_later=True)
            token.slot = replace(token.slot, first=first, last=last)
        before = first


def make_day(token: Token) -> None:
    """Read a small number as a day of the month."""
    if token.kind == NUMBER and 1 <= int(token.text) <= 31:
        token.kind = DATE
        token.slot = Slot(Day(0, 0, int(token.text)))


def make_weekday(token: Token) -> None:
    """Read 一 to 日, or 1 to 7, as a weekday."""
    if token.text in WEEKDAY_SIGNS or token.text in list("1234567"):
        token.kind = WEEKDAY
        token.slot = dates.read_weekdays(f"周{token.text}".replace("七", "日"))


def promote_words(tokens: Sequence[Token]) -> None:
    """Read short words as names where names stand, so that a rare surname is not lost.

    That is at the start, or after a separator, day, shift or bracket. A word directly before a
    colon, name or number is taken for a label and stays.
    """
    for match in re.finditer(r"(?:^|(?<=[,:])|(?<=[DWS)]))[ ]?(w)(?![:Nn])", shape_of(tokens)):
        token = tokens[match.start(1)]
        is_word = NEGATION.search(token.text) or re.search(
            "[节表假人]$|^[请共]|同上|[缺我她谁]", token.text
        )
        if re.fullmatch(f"[{HAN}]{{2,4}}", token.text) and not is_word:
            token.kind = NAME
            token.is_guessed = True
