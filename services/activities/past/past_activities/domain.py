"""Read what the heading of a 接龙 says about its activity, and keep the text that was not used.

>>> lines = ["#接龙", "12月28日上午8:30-11:00 敬老院包饺子，请自带围裙", "地点：青禾敬老院"]
>>> heading = read_heading(lines, today=date(2027, 1, 2))
>>> heading.title, heading.address
('敬老院包饺子', '青禾敬老院')
>>> print(heading.day, *heading.times)
2026-12-28 08:30:00 11:00:00
>>> heading.unused  # "please bring an apron"
['请自带围裙']

The patterns here only find where a date, a time or a number stands. The shared parsers read it.
Nothing is guessed: a heading with two dates gives no date, and neither does 明天 (tomorrow) or
周六 (Saturday), because the day on which the message was written is unknown.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, time

from shared.parsing.cells import strip_list_marker
from shared.parsing.clock_times import DAY_PART, DOTTED_CLOCK, TIMES_IN_TEXT, UNTIL
from shared.parsing.date_forms import COMPACT_DAY, DOTTED_DAY, FULL_DATE, WORDED_DAY
from shared.parsing.date_words import WORDED_NUMBER, WORDED_YEAR
from shared.parsing.dates import parse_date
from shared.parsing.numbers import head_count_in
from shared.parsing.personal_numbers import has_personal_number
from shared.parsing.times_of_day import parse_times
from shared.parsing.weekdays import WEEKDAY
from shared.people.details import is_emoji
from shared.people.emoji import TEXT_EMOJI
from shared.refusal import Invalid

_TAG = re.compile(r"[#＃]\s*(?:接龙|接龍|group note)", re.IGNORECASE)
_CLAUSE_END = re.compile(r"[\n\t，,。；;！!？?【】\[\]|]")

# "12.28" is a date only if no other word is attached: not in 3.8妇女节 or 2.5小时.
_SHORT_DATE = rf"(?<![\d.:：-])(?:{DOTTED_DAY}|{COMPACT_DAY})(?:[日号]|(?=[\s(（周星上中下早晚]|$))"
_DATE = re.compile(
    rf"(?P<date>{FULL_DATE}[日号]?|(?:{WORDED_YEAR}年)?{WORDED_DAY}|{_SHORT_DATE})"
    rf"(?:\s*[(（]?[本这]?(?P<weekday>{WEEKDAY})[)）]?)?"
    rf"(?P<further>(?:{UNTIL}|、)(?:{WORDED_NUMBER}月)?{WORDED_NUMBER}[日号])?"  # "12月28日至30日"
)
_RELATIVE_DAY = re.compile(
    rf"[本这上下每]?个?(?:{WEEKDAY}|周末)|[明后昨前][天晚]|明[日早]"
    r"|(?<![\d月至到、-])\d\d?[日号](?![楼院线门])"
    rf"|(?:农历|[腊正]月)[初廿月\d一二三四五六七八九十]*|(?P<today>今[天日晚早])"
)
# A clause about the deadline for signing up: "12月26日前报名" or "截止周五中午".
_DEADLINE = re.compile("截[止至]|报名时间|前.{0,4}(?:报名|接龙)")

_PERIOD = rf"(?:(?![早晚夜][^晨上间里]){DAY_PART})"  # 早餐 and 晚会 name no part of the day
_TIMES = re.compile(
    rf"(?<![\d.])(?:{_PERIOD}\s*{DOTTED_CLOCK}(?:{UNTIL}{DOTTED_CLOCK})?"
    rf"|{TIMES_IN_TEXT}(?!半?(?:课堂|学校)))"  # 四点半课堂 is an after-school class
    r"(?:\s*(?:准时)?(?P<event>开始|集合|出发|签到|结束)(?!地))?",
    re.IGNORECASE,
)

# An address ends at the next label: "地点：文化礼堂 联系人：王芳".
_LABELLED_LOCATION = re.compile(
    r"(?P<gathering>集合)?(?:活动|服务|培训)?(?:地点|地址|(?i:place|venue|where))\s*[:：]\s*"
    r"(?P<text>.+?)(?=\s+\S+[:：]|$)"
)
_LOCATION_IN_SENTENCE = re.compile(
    r"(?<![现正实所])在(?P<text>[^\s在]{2,30}?)(?:(?P<gathering>集合)|(?=开展|举办|举行|召开|进行))"
)
# A lone word that ends like a location: 东河村文化礼堂, but not 打扫敬老院 (to clean it).
_LOCATION_ALONE = re.compile(
    r"(?<!\S)(?!\S*(?:打扫|清[扫洁理]|整治|慰问|看望|走[进访]|参观|[去到请]))"
    r"(?P<text>[^\s:：]*(?:礼堂|[村居]委会?|广场|[敬养]老院|卫生院|中心|公园|[小中]学|门口|会议室"
    r"|活动室|之家))(?!\S)"
)
_PEOPLE_REACHED = re.compile(
    r"(?:(?:受益|惠及)(?:群众|居民|村民|妇女|老人|人数)?|(?:服务|参加|参与|到场)(?:群众|居民|村民))"
    r"\s*[:：]?\s*(?P<text>约?[\d一二三四五六七八九十百千两]+[余多]?(?:人次?|名))"
)
_LABELLED_TITLE = re.compile(
    r"^(?:(?:活动|培训|服务)?(?:名称|主题)|活动|(?P<content>(?:活动|培训|服务)?内容))"
    r"\s*[:：]\s*(?P<text>.+?)(?=\s+\S+[:：]|$)"
)
_TITLE_IN_SENTENCE = re.compile(
    r"(?:组织)?(?:开展|举办|举行|召开)了?(?:一[次场期])?(?P<text>.{2,})"
)
# Words around a title that are no part of it: "关于…的通知" or "…报名接龙".
_AROUND_TITLE = re.compile(
    rf"^(?:关于|的|{_PERIOD}|全天|[\s)）、—~～-])+"
    r"|(?:的?通知|(?:志愿者)?(?:招募|报名)|接龙|名单|开始啦|啦|[\s(（、—~～-])+$"
)
# A greeting, a request or another labelled line, none of which names the activity.
_NOT_A_TITLE = re.compile(
    r"[:：@]|^(?:例|需|限|现|自带|注意|联系|集合|活动$|志愿者$|重要$|紧急$|温馨提示|好消息|通知)"
    r"|各位|大家|姐妹们|亲们|你们好|请|欢迎|谢谢|有意|参加的|改[到为在]|原定|取消|[定将]于$"
    r"|\d+\s*[名人位]|(?:妇联|村委会?|居委会)$"
)
# What is left of a clause after its facts were taken, and says nothing by itself.
_FILLER = re.compile(
    r"(?:活动|服务|培训|集合)?(?:时间|日期)|[兹现关]?[定将]?于|(?i:time|date|when)|[\W_]"
)
_TITLE_LENGTHS = range(2, 41)
_MAX_ADDRESS_LENGTH = 60
_CLAUSES_WITH_TITLE = 3
_HALF_A_YEAR = 183
_MAX_HEADING_LENGTH = 2000  # anything longer is an article, and slow to search


@dataclass(frozen=True, slots=True)
class Heading:
    """A heading's facts. ``times`` is empty, the start, or the start and the end.

    ``is_day_unclear`` means that it names a day which could not be read, so today is no default.
    """

    title: str
    day: date | None
    is_day_unclear: bool
    times: list[time]
    address: str
    guests: int | None
    unused: list[str]


def read_heading(lines: Iterable[str], today: date) -> Heading:
    """Read the lines of a pasted list that name no person."""
    text = _TAG.sub("", TEXT_EMOJI.sub("\n", "\n".join(map(strip_list_marker, lines))))
    if len(text) > _MAX_HEADING_LENGTH:
        return Heading("", None, True, [], "", None, text.split("\n"))
    text = text.replace("二○", "二〇")  # in 二○二六年 the circle is a zero, and no emoji
    text = "".join("\n" if is_emoji(character) else character for character in text)
    clauses = _Clauses(_CLAUSE_END.split(text))
    # Each step removes what it read, so that the time 8.30 is no date, and a date no title.
    times = _take_times(clauses)
    day = _take_day(clauses, today)
    other_days = [match for match in clauses.find(_RELATIVE_DAY) if not match["today"]]
    is_day_unclear = day is None and bool(other_days or clauses.find(_DATE))
    address = _take_address(clauses)
    guests = _take_guests(clauses)
    clauses.isolate(_DATE, _TIMES, _RELATIVE_DAY)
    title = _take_title(clauses)
    return Heading(title, day, is_day_unclear, times, address, guests, clauses.list_unused())


class _Clauses:
    """The text that is not used yet, in pieces. Taking a match splits its piece in two."""

    def __init__(self, pieces: Iterable[str]) -> None:
        self.pieces = [piece.strip() for piece in pieces if piece.strip()]

    def find(self, pattern: re.Pattern[str]) -> list[re.Match[str]]:
        pieces = (piece for piece in self.pieces if not _DEADLINE.search(piece))
        return [match for piece in pieces for match in pattern.finditer(piece)]

    def remove(self, matches: Iterable[re.Match[str]]) -> None:
        for match in matches:
            self.replace(match[0], "\n")

    def isolate(self, *patterns: re.Pattern[str]) -> None:
        """Make each match a piece of its own, which is shown as unused but is in no title."""
        for pattern in patterns:
            for match in self.find(pattern):
                self.replace(match[0], f"\n{match[0]}\n")

    def list_unused(self) -> list[str]:
        return [piece for piece in self.pieces if _FILLER.sub("", piece)]

    def replace(self, old: str, new: str) -> None:
        parts = (part for piece in self.pieces for part in piece.replace(old, new).split("\n"))
        self.pieces = [part.strip() for part in parts if part.strip()]


def _take_times(clauses: _Clauses) -> list[time]:
    """Take the only range, or else the only start with its end.

    A range wins over a single time: in "8:00集合，8:30-11:00", the meeting time is not used.
    """
    matches = clauses.find(_TIMES)
    ranges = [match for match in matches if re.search(UNTIL, _without_event(match))]
    ends = [match for match in matches if match["event"] == "结束"]
    starts = [match for match in matches if match not in ends]
    starts = [match for match in starts if match["event"] == "开始"] or starts
    if len(ranges) == 1:
        used = ranges
    elif not ranges and len(starts) == 1 and len(ends) <= 1:
        used = starts + ends
    else:
        return []
    try:
        times = parse_times("-".join(map(_without_event, used)))
    except Invalid:  # such as 2:00-4:00, which does not say that it is afternoon
        return []
    clauses.remove(used)
    return times


def _without_event(match: re.Match[str]) -> str:
    return match[0].removesuffix(match["event"] or "").removesuffix("准时").strip()


def _take_day(clauses: _Clauses, today: date) -> date | None:
    matches = clauses.find(_DATE)
    days = {_read_day(match, today) for match in matches}
    if len(days) != 1 or None in days:
        return None
    # "原定12月28日，改到周日" moves the day. "明天（12月28日）" only names it twice.
    for other in clauses.find(_RELATIVE_DAY):
        if not _DATE.search(other.string) and re.search("改|推迟|延|提前", other.string):
            return None
    if any(match.string[: match.start()].endswith("农历") for match in matches):  # a lunar date
        return None
    clauses.remove(matches)
    return days.pop()


def _read_day(match: re.Match[str], today: date) -> date | None:
    """Return a day that has come. Without a year, it is the latest one, within half a year.

    On 2 January, 12月28日 is five days ago. 1月5日 is still to come, and not a year ago.
    """
    if match["further"]:
        return None
    text = match["date"] + (match["weekday"] or "")
    has_year = re.match(WORDED_YEAR, text)
    prefixes = [""] if has_year else [f"{today.year}年", f"{today.year - 1}年"]
    for prefix in prefixes:
        try:
            day = parse_date(prefix + text)
        except Invalid:  # no such day in that year, or not on that weekday
            continue
        if day <= today and (has_year or (today - day).days <= _HALF_A_YEAR):
            return day
    return None


def _take_address(clauses: _Clauses) -> str:
    """Take the only location. Where people gather counts only if no other location is named."""
    matches = clauses.find(_LABELLED_LOCATION) or clauses.find(_LOCATION_IN_SENTENCE)
    matches = [match for match in matches if not match["gathering"]] or matches
    matches = matches or clauses.find(_LOCATION_ALONE)
    addresses = {match["text"] for match in matches}
    if len(addresses) != 1:
        return ""
    [address] = addresses
    if len(address) > _MAX_ADDRESS_LENGTH or has_personal_number(address):
        return ""
    clauses.remove(matches)
    return address


def _take_guests(clauses: _Clauses) -> int | None:
    matches = clauses.find(_PEOPLE_REACHED)
    if len(matches) != 1 or "预计" in matches[0].string:  # "expected" is not what happened
        return None
    count = head_count_in(matches[0]["text"])
    if count is None:
        return None
    clauses.remove(matches)
    return int(count)


def _take_title(clauses: _Clauses) -> str:
    """Take a labelled title, or what is being held, or an opening clause, or else the content."""
    labelled = clauses.find(_LABELLED_TITLE)
    opening = [piece for piece in clauses.list_unused() if not _is_about_time(piece)]
    candidates = [
        *((match[0], match["text"]) for match in labelled if not match["content"]),
        *((match[0], match["text"]) for match in clauses.find(_TITLE_IN_SENTENCE)),
        *((piece, piece) for piece in opening[:_CLAUSES_WITH_TITLE]),
        *((match[0], match["text"]) for match in labelled if match["content"]),
    ]
    for source, text in candidates:
        title = _AROUND_TITLE.sub("", text)
        is_plain = not (_NOT_A_TITLE.search(title) or has_personal_number(title))
        if is_plain and len(title) in _TITLE_LENGTHS:
            clauses.replace(source, "\n")
            # 上午 says something that no field has taken.
            clauses.pieces += re.findall(rf"^{_PERIOD}", text)
            return title
    return ""


def _is_about_time(piece: str) -> bool:
    patterns = (_DATE, _TIMES, _RELATIVE_DAY, _DEADLINE)
    return any(pattern.search(piece) for pattern in patterns)
