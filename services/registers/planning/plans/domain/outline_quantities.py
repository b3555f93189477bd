"""Find the quantities in a clause, and tell those that are targets from other uses of numbers.

10期 is a target in 举办培训班10期, but 3期 is none in 第3期, and nor is 500元 in 每人补助500元. The
patterns see text after ``mask_quotes``, so they have ASCII digits and punctuation.
"""

import re
from decimal import Decimal
from typing import NamedTuple

from services.registers.planning.plans.domain.outline_qualifiers import BOUNDS, EACH, QUALIFIER
from shared.parsing.numbers import number_in

_HAN = "零一二两三四五六七八九十百千万"
_DIGITS = r"[0-9]{1,9}(?:,[0-9]{3}){0,3}(?:\.[0-9]{1,4})?"
_NUMBER = f"{_DIGITS}|[{_HAN}]{{1,10}}"
# A unit is no unit where it begins another word: 家庭, 期间, 项目.
_UNIT = (
    "%|人次|场次|户次|期次|件次|个百分点|[学课]时|个?小时|节课|人(?![民大才员工口])|名(?!额)|位(?!一体)"
    "|户(?!籍)|家(?![庭长政风教])|个(?![案人体月]|工作日|季度)|场(?![所地])|期(?!间)|次|支(?![部持])"
    "|所(?!有)|项(?!目)|条(?!例)|件|份|册|篇|处|座|套|批|对|例|宗|堂|亩|间|元"
    "|棵|株|本(?![村镇乡县区市级年着])|张|台(?!账)|起(?![草来到点步])|幅(?!度)|平方米"
    "|副(?![主业])|节(?![日假约能目])|回(?![访家乡顾收])|天"
)
# A quantity with its unit: 10期 or 2至3万元 or 百分之八十 or 500余人次, but not 三家庭.
CHINESE_QUANTITY = re.compile(
    rf"(?<![0-9A-Za-z.+{_HAN}])(?P<percent>百分之)?(?P<low>{_NUMBER})"
    rf"(?:%? ?[-~至到] ?(?P<high>{_NUMBER}))? ?(?P<over>[多余])?(?P<scale>[千万亿]{{1,2}})?"
    rf"(?P<more>[多余])? ?(?(percent)|(?P<unit>{_UNIT}))"
    r"(?P<edge>及?以上|以内|以下|左右)?"
)
_NUMBER_WORDS = "one two three four five six seven eight nine ten eleven twelve".split()  # noqa: SIM905
_STOP = (
    "in|on|at|for|by|to|of|and|or|with|from|per|each|every|a|an|the|who|that|will|is|are|this"
    "|across|before|during|years?|months?|weeks?|days?|percent|hotline"
)
# A percentage, or a number with up to four words after it:
# 80% or "two training courses", but not "3 years".
ENGLISH_QUANTITY = re.compile(
    rf"(?<![\w.,/-])(?P<low>{_DIGITS}|{'|'.join(_NUMBER_WORDS)})(?:(?:-| to )(?P<high>{_DIGITS}))?"
    rf"(?: ?(?P<unit>%|per ?cent)|(?P<noun>(?: (?!(?:{_STOP})\b)[a-z][a-z'’-]{{1,20}}){{1,4}}))"
)
ACTION = "举办|举行|开展|组织(?!$)|召开|开办|开设|建立|建成|建设(?!$)|创建|打造|组建|成立|完成|实现"
# A verb after which a Chinese numeral is a count: 举办 or 慰问, but not 坚持.
_COUNTING = re.compile(
    f"{ACTION}|培[训育养树]|评选|表彰|选树|推[荐出]|慰问|走访"
    "|帮扶|[资救]助|发放|招募|新[增建]|结对|办好|[为达]"
)
# Words after which a number is no target: 第 or 现有 or 坚持, but not 举办.
_NOT_AFTER = re.compile(
    r"(?:[第每这那同另唯统进届由从星期周的分]|以下|下列|上述|如下|现有)$"
    r"|(?:[坚持绕]{2}|围绕)$"
)
_CONTENTS = re.compile("(?:重点|主要)?(?:工作|任务|措施)")  # 12项工作 counts the plan's own parts
# Words that make a set phrase of the quantity before them: 方面 or 意识, but not 培训班.
_NOT_BEFORE = re.compile(
    "方面|维护|意识|自信|确立|代表|文明|全面|一[百批体]|规定|阶段"
    "|步骤|层面|结合|到位|转变|一$|性|全会|万[户家]"
)
# A rate per person or occasion: 每人 or 户均, but not 每年.
RATE = re.compile("每[人名位户期场次天日周]|[人户场]均")
_FREQUENCY = re.compile("每个?(?:月|季度?|半年)")
# Words after which a number is no count: "Article " or "aged ", but not "train ".
_ENGLISH_NAME = re.compile(r"(?:[A-Z][a-z]+day|Article|No\.|Phase|Step|aged|the) $")
# Words after which hours are a total: 志愿服务 or 时长, but not 实行 in 实行24小时值班.
_TIME_SERVED = re.compile("时长|(?:志愿服务|值班)(?:时间)?(?:达到?)?$")
_DIVISIBLE_UNITS = ("%", "个百分点", "元", "小时", "亩")
_OCCASIONS = ("期", "场", "次", "场次", "堂")
_COUNTS_ONE = re.compile(f"{BOUNDS['at_least']}|{BOUNDS['at_most']}|{EACH}|新增|各$")
_BECOMES = re.compile("(?:[办变形]成|[成作]为|打造成|建设成|是)$")


class Amounts(NamedTuple):
    """A single number, or both ends of a range such as 3至5个."""

    low: Decimal
    high: Decimal | None


def unit_of(match: re.Match[str]) -> str:
    unit = match["unit"] or ("" if match.re is ENGLISH_QUANTITY else "%")
    return "%" if unit.startswith("per") else unit


def read_chinese(match: re.Match[str], before: str, after: str) -> Amounts | None:
    """Return the amount and the upper end of its range, unless the words are no target.

    ``before`` and ``after`` are the words of the clause on either side of the quantity.
    """
    amounts = _parse_chinese_range(match)
    if amounts is None:
        return None
    low, high = amounts
    unit = unit_of(match)
    if low % 1 and unit not in _DIVISIBLE_UNITS:  # 3.8节 is Women's Day
        return None
    if _is_other_phrase(match, low, before, after):
        return None
    is_qualified = bool(match["edge"] or QUALIFIER.search(before))
    if unit.endswith("小时") and not (is_qualified or _TIME_SERVED.search(before)):  # 24小时热线
        return None
    if unit == "天" and "值班" not in before:  # 为期3天
        return None
    if _is_rate_or_share(unit, before, after) or _is_article(match, before, after):
        return None
    is_in_chinese_numerals = not match["low"][0].isdigit() and not match["percent"]
    if is_in_chinese_numerals and not (is_qualified or _is_count(low, unit, before, after)):
        return None
    return Amounts(_without_zeros(low), high and _without_zeros(high))


def _parse_chinese_range(match: re.Match[str]) -> Amounts | None:
    """Return both ends of a quantity, or None if it is unreadable or its range does not rise.

    The scale holds for both ends: 2至3万元 is 20,000 to 30,000. A single number has no upper end.
    """
    scale = match["scale"] or ""
    low_text = "一百" if match["low"] == "百" else match["low"]  # 百名 is 100 people
    low = number_in(low_text + scale)
    if low is None:
        return None
    if not match["high"]:
        return Amounts(low, None)
    high = number_in(match["high"] + scale)
    if high is None or high <= low:
        return None
    return Amounts(low, high)


def _is_other_phrase(match: re.Match[str], amount: Decimal, before: str, after: str) -> bool:
    """Return whether the neighbouring words give the number another role than that of a target."""
    unit = unit_of(match)
    if _NOT_AFTER.search(before[-2:]) and unit != "%":  # 第3期, 现有20个
        return True
    if before.endswith(("由", "从")):  # the starting point in 由60%提高到80%
        return True
    if unit == "项" and _CONTENTS.match(after):
        return True
    # 两个文明 is a set phrase, but 20个文明家庭 counts families.
    is_clearly_count = match["low"].isdigit() and amount > 9
    return bool(_NOT_BEFORE.match(after)) and not is_clearly_count


def _is_rate_or_share(unit: str, before: str, after: str) -> bool:
    """Recognise 每人500元, 每月1次, 500元/人 and 10个试点之一."""
    if RATE.search(before) or (unit == "次" and _FREQUENCY.search(before)):
        return True
    return after.startswith("/") or "之一" in after[:12]


def _is_article(match: re.Match[str], before: str, after: str) -> bool:
    """Return whether 一个 only means "a", even after 确保 or 力争.

    It does in 确保办成一个鼓舞人心的盛会, but not in 每村至少建一个有特色的阵地.
    """
    if match["low"] != "一" or match["high"] or match["scale"] or unit_of(match) in _OCCASIONS:
        return False
    is_counted = match["edge"] or _COUNTS_ONE.search(before)
    return not is_counted and bool("的" in after or _BECOMES.search(before))


def _without_zeros(amount: Decimal) -> Decimal:
    return amount if amount % 1 else Decimal(int(amount))


def _is_count(amount: Decimal, unit: str, before: str, after: str) -> bool:
    """Return whether a Chinese numeral counts something. 一个 and 一支 mostly just mean "a"."""
    if amount == 1 and unit not in _OCCASIONS:
        is_described = "的" in after or QUALIFIER.match(after)  # 一支有责任心的队伍
        is_founded = re.search("(?:建立|建成|创建|组建|成立|新建|培育)$", before)
        return bool(is_founded) and not is_described and unit != "批"
    is_plain = unit in ("期", "场", "人次", "场次") or (len(before) > 3 and not after)
    return bool(_COUNTING.search(before)) or (amount > 1 and is_plain)


def read_english(match: re.Match[str], before: str) -> Amounts | None:
    low = match["low"]
    # Years are no counts, and neither is 12338, the women's rights hotline.
    if re.fullmatch("(?:19|20)[0-9]{2}|12338", low) or _ENGLISH_NAME.search(before[-12:]):
        return None
    amount = Decimal(_NUMBER_WORDS.index(low) + 1) if low in _NUMBER_WORDS else number_in(low)
    return None if amount is None else Amounts(amount, number_in(match["high"] or ""))
