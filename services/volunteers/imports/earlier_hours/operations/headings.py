"""Read what the header lines of one column say about its numbers."""

import re
from functools import lru_cache
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.operations.date_cells import BALANCE
from shared.imports.columns import normalise_code
from shared.imports.layout import Heading
from shared.parsing.durations import DURATION_IN_TEXT, read_minutes
from shared.parsing.partial_dates import UNKNOWN, When, split_when
from shared.parsing.weekdays import WEEK_WORD

_UNIT = r"个?小时|分钟|\b(?:hours?|hrs?|minutes?|mins?|h)\b"
# A word for a duration. Matches "服务时长", "Hours"; not "服务时间" (which may be a date).
TIME_WORD = re.compile(rf"时长|时数|工时|学时|课时|用时|duration|{_UNIT}", re.I)
# Matches "累计" (total so far), "截至6月" (up to June); not "合计" (sum).
CUMULATIVE = re.compile(r"累[计积]|截[至止]|至今|cumulative|running|to date", re.I)
# Matches "本年累计时长" (this year's hours); not "本年培训时长" (this year's training).
THIS_YEAR = re.compile(rf"[本今当]年度?(?:志愿|服务|[累合]计|数|\W|{TIME_WORD.pattern})*")
# Numbers that are no hours. Matches "服务次数" (count), "积分" (points), "Age"; not "服务时长".
OTHER_MEASURE = re.compile(
    r"次数|[人场]次|积分|得分|分数|分值|评分|[人天户场月]数|年龄|工龄|星级|等级|排名|名次|金额|补[贴助]"
    r"|币|[序编学工户卡]号|^序$|电话|手机|号码|证号|出生|生日|注册|加入|入[队党会]|年限|年级|班级|备注|率|比例"
    r"|^[次元岁]$|[(/][次元岁人天场]\)?$|\b(?:count|times|points|age|rank|score|no|id)\b",
    re.I,
)
# Hours that are no service. Matches "兑换时长" (spent), "目标时长" (target); not "服务时长".
NOT_SERVED = re.compile(
    r"兑换|剩余|余额|可用|已用|消费|平均|[人月年]均|目标|计划|应[服完]|差额|^(?:当前|期末)?结[余存]"
)
# Matches "午休" (lunch break), "扣除时长" (deducted hours); not "休息日" (day off).
DEDUCTED = re.compile(r"(?:扣[减除]?|核减|午休|休息|迟到|早退|请假)(?:$|[时分小(（])|deduct", re.I)
# Matches "星期一", "(一)" (both Monday); not "一月" (January).
WEEKDAY = re.compile(rf"\(?{WEEK_WORD}[一二三四五六日天几]?\)?|\(?[一二三四五六日]\)?")
# Matches "合计" (sum), "总时长" (total hours); not "总结会" (review meeting).
_TOTAL = re.compile(
    r"[合总小共]计|汇总|全年|总(?=时|服务|志愿|工时|小时|数|$)|\b(?:sub)?total\b", re.I
)
# The length of an activity. Matches "每次2小时" (2 hours each); not "时长(小时)" (in hours).
_LENGTH = re.compile(rf"(?:每[次场])? ?({DURATION_IN_TEXT})", re.I)
# Generic words. Matches "志愿服务时长", "本月" (this month); not "河道清理" (a clean-up).
_FILLER = re.compile(
    rf"(?:志愿者?)?(?:服务)?(?:时长|时数|时间|工时|{_UNIT})数?|单位:?|^(?:志愿者?)?服务|[本当][次月期日]"
    r"|[本今当]年度?|各?月份|年[度份]|日期|(?:各项?)?(?:活动|项目)(?:名称)?$|情况|统计表?|明细|duration"
    r"|\b(?:in|month|year|service)\b|^[时分]$|^in_",
    re.I,
)


class Meaning(NamedTuple):
    """The meaning of one column's heading.

    ``is_time`` says that it speaks of hours or time. ``is_total`` marks any sum (合计), and
    ``is_cumulative`` one that runs up to a date (累计). ``is_balance`` marks hours brought forward
    (上年结转), and rules out both of those. ``tick_minutes`` is what a √ in the column counts for.
    """

    when: When = UNKNOWN
    title: str = ""
    """The words that are left, such as an activity's name."""
    measure: str = ""
    """The words that qualify a word for time: 线上 in 线上服务时长."""
    number: int = 0
    """The value of a heading that is only a small number, which may be a month or a day."""
    tick_minutes: int = 0
    """The length that the heading gives its activity."""
    is_time: bool = False
    is_total: bool = False
    is_cumulative: bool = False
    is_balance: bool = False
    is_other: bool = False
    """True for counts, points, ages and the like."""

    @property
    def is_dated(self) -> bool:
        """Whether the heading gives any part of a date, or a span of years such as 2018-2019."""
        return self.when != UNKNOWN

    @property
    def may_be_hours(self) -> bool:
        return self.is_time or ((self.is_balance or self.is_total) and not self.is_other)


def _clean_lines(lines: tuple[str, ...]) -> list[str]:
    """Remove spaces before Chinese characters, the prefix of ``in_2019``, and a day's weekday.

    >>> _clean_lines(("时 长", "3月5日（周二）"))
    ['时长', '3月5日']
    """
    parts = [re.sub(r"\s+(?=[^\x00-\x7f])|^in_", "", normalise_code(line)) for line in lines]
    has_day = any(re.search(r"\d[日号]|^\d\d?(?:[-/.]\d|$)", part) for part in parts)
    if not has_day:
        return parts
    final_weekday = rf"(?:^|(?<=[日号])|(?=[(周星]))(?:{WEEKDAY.pattern})$"
    return [re.sub(final_weekday, "", part) for part in parts]


def _strip_common_words(text: str) -> str:
    """Remove the words for hours and totals, and the punctuation that they leave behind.

    >>> _strip_common_words("线上服务时长合计(小时)")  # total of online service, in hours
    '线上'
    """
    for pattern in (_TOTAL, CUMULATIVE, _FILLER):
        text = pattern.sub("", text)
    text = re.sub(r"\(\s*\)", "", text).strip(" -_/:*、·底末")
    return text.strip("()") if text.startswith("(") else text


def _names_other_measure(lines: list[str]) -> bool:
    """Check for numbers that are no durations. The lowest line that names a measure decides."""
    for line in reversed(lines):
        if TIME_WORD.search(line):
            is_price = re.search("元 ?[/每]|单价", line)  # as in 元/小时 (yuan an hour)
            return bool(is_price)
        if OTHER_MEASURE.search(line):
            return True
    return False


def is_plain_duration(heading: Heading) -> bool:
    """Check for a heading of nothing but words for hours and totals, such as 本年累计时长."""
    meaning = read_heading(heading.parts)
    text = "".join(heading.parts)
    is_qualified = meaning.title or OTHER_MEASURE.search(text)
    return not is_qualified and bool(meaning.is_total or TIME_WORD.search(text))


@lru_cache(maxsize=1024)
def read_heading(lines: tuple[str, ...]) -> Meaning:
    """Combine the lines of a heading, of which a lower one is more specific.

    >>> meaning = read_heading(("2019年", "3月5日河道清理（2小时）"))  # a clean-up of two hours
    >>> meaning.when.period, meaning.title, meaning.tick_minutes
    ('2019-03-05', '河道清理', 120)
    >>> read_heading(("3月", "次数")).is_other  # the number of services in March
    True
    """
    parts = _clean_lines(lines)
    when = UNKNOWN
    number = 0
    length = 0
    words = []
    measure = ""
    for part in parts:
        if re.fullmatch(r"\d\d?", part):
            number = int(part)
            continue
        if match := _LENGTH.search(part):
            length = read_minutes(match[1]) or 0
        own, rest = split_when(_LENGTH.sub("", part))
        # The lines above only fill in the parts of the date that this line lacks.
        when = own.over(when)
        if word := _strip_common_words(rest):
            words.append(word)
            if re.search("时长|时数|工时|时间", rest):
                measure = word
    text = " ".join(parts)
    is_other = _names_other_measure(parts)
    is_balance = any(map(BALANCE.search, parts))
    return Meaning(
        when=when,
        title=" ".join(word for word in words if not OTHER_MEASURE.search(word)),
        measure=measure,
        number=number,
        tick_minutes=length,
        is_time=not is_other and bool(TIME_WORD.search(text) or "时间" in text),
        is_total=bool(_TOTAL.search(text) or CUMULATIVE.search(text)) and not is_balance,
        is_cumulative=bool(CUMULATIVE.search(text)) and not is_balance,
        is_balance=is_balance,
        is_other=is_other,
    )
