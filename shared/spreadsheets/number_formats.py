"""Turn a stored number into text that means what its cell shows, without rounding it.

A format adds what the number lacks: that it is a date, a month or a duration, its unit, or its
leading zeros. Decoration such as colours, currency signs and thousands separators is left out. So
0.25 in the format 0% gives "25%", 7 in 000 gives "007", and 1.5 in [h]:mm gives "36:00". A format's
code has sections, separated by ";", for positive, negative and zero values.
"""

import operator
import re
from collections.abc import Callable
from datetime import datetime, time, timedelta
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from shared.parsing.shortened_days import TwoDecimals, is_shortened

# Files name these formats only by number. From 27 to 36 and from 50 they are those of China.
BUILT_IN_FORMATS = {
    number: code
    for code, numbers in {
        "0.00": (2, 4, 39, 40, 43),
        "¥0.00": (5, 6, 7, 8, 42, 44),
        "0%": (9, 10),
        "yyyy-m-d": (14, 15, 16, 22, 28, 29, 30, 31, 51, 53, 54, 58),
        "yyyy-m": (17, 27, 36, 50, 52, 57),
        "h:mm": (18, 19, 20, 21, 32, 33, 34, 35, 45, 47, 55, 56),
        "[h]:mm": (46,),
    }.items()
    for number in numbers
}
_MAX_CODE_LENGTH = 255  # Excel's limit
_MAX_FORMATS = 1_000  # Excel allows about 250
_MAX_PLACES = 40
_MAX_EXACT = 1e15  # spreadsheets keep 15 digits
# Quoted and escaped characters are literal; Chinese Excel also escapes with "!". _x and *x are
# padding, and are dropped. Brackets hold a colour, locale, condition or elapsed time.
_TOKEN = re.compile(
    r'"(?P<quoted>[^"]*)"?|[\\!](?P<escaped>.)|[_*].|\[(?P<bracket>[^\]]*)\]'
    r"|(?P<code>general|g/通用格式|e[+-]|.)",
    re.IGNORECASE | re.DOTALL,
)
_GENERAL = ("general", "g/通用格式", "@")
_DIGITS = ("0", "#", "?")
_CONDITION = re.compile(r"(<=|>=|<>|<|>|=) *(-?\d+(?:\.\d+)?)")
_COMPARISONS = {"<": operator.lt, "<=": operator.le, "=": operator.eq}
_COMPARISONS |= {">": operator.gt, ">=": operator.ge, "<>": operator.ne}
_MULTIPLIERS = {3: "千", 4: "万", 8: "亿"}  # by power of ten
_MULTIPLIER = re.compile(r"^(?:[十百千万萬亿億]+|[kwm]$)", re.IGNORECASE)
_CURRENCY = re.compile(r" ?[¥￥$](?!-)")  # [$-804] only names a locale
_LABELS = ("岁", "周岁", "工时", "学时", "课时", "时")  # repeat the heading; never converted
_EPOCH = datetime(1899, 12, 30)  # noqa: DTZ001  a workbook has no time zone
_DAYS_TO_1904 = 1462  # some workbooks count their days from 1904
_FALSE_LEAP_DAY = 60  # Excel counts a 29 February 1900, so earlier days are off by one
_LAST_DAY = 2_957_000

Renderer = Callable[[float], str]


class Money(str):
    """The text of a number that its cell shows with a currency sign."""

    __slots__ = ()


class _Token(NamedTuple):
    """A format's code letter in lower case, or else a literal text."""

    code: str
    text: str


class _Section(NamedTuple):
    applies: Callable[[float], bool]
    render: Renderer


class NumberFormats:
    """The formats that one workbook uses, in its date system."""

    def __init__(self, *, is_1904: bool = False) -> None:
        self._is_1904 = is_1904
        self._sections: dict[str, list[_Section]] = {}

    def number_text(self, value: float, code: str) -> str:
        """Return the text of a number. Raises ValueError after more formats than Excel allows."""
        if not abs(value) < _MAX_EXACT:
            return f"{value:.14E}"
        if code not in self._sections:
            if len(self._sections) >= _MAX_FORMATS:
                raise ValueError("the workbook has too many number formats")
            self._sections[code] = _read_format(code[:_MAX_CODE_LENGTH], self._is_1904)
        for section in self._sections[code]:
            if section.applies(value):
                return section.render(value)
        return _plain(value)

    def moment_text(self, text: str, code: str) -> str:
        """Return the text of a date that is stored in ISO 8601, or ``text`` if it is none."""
        try:
            moment = datetime.fromisoformat(text).replace(tzinfo=None)
        except ValueError:
            return text
        days = (moment - _EPOCH) / timedelta(days=1)
        days -= _DAYS_TO_1904 if self._is_1904 else 1 <= days <= _FALSE_LEAP_DAY
        if days < 0:
            return text
        shown = self.number_text(days, code)
        return _date("ymd", self._is_1904, days) if shown == _plain(days) else shown


def _read_format(code: str, is_1904: bool) -> list[_Section]:
    """Read the sections for positive, negative and zero values, or for their own conditions."""
    parts: list[tuple[list[_Token], list[str]]] = [([], [])]
    for match in _TOKEN.finditer(code):
        tokens, brackets = parts[-1]
        if match["code"] == ";":
            parts.append(([], []))
        elif match["bracket"]:
            brackets.append(match["bracket"].lower())
        elif text := match["code"] or match["quoted"] or match["escaped"]:
            tokens.append(_Token((match["code"] or "").lower(), text))
    # A fourth section is for text. The last one kept takes all remaining values, unless it has a
    # condition. Of only two, the first also takes zero.
    parts = parts[:3]
    sections = []
    for index, (tokens, brackets) in enumerate(parts):
        sign = (">=" if len(parts) == 2 else ">", "<", "")[index]
        bound = "0"
        if condition := next(filter(None, map(_CONDITION.fullmatch, brackets)), None):
            sign, bound = condition.groups()
        elif index == len(parts) - 1:
            sign = ""
        applies = partial(_compare, sign, float(bound))
        sections.append(_Section(applies, _choose_renderer(tokens, brackets, is_1904)))
    return sections


def _compare(sign: str, bound: float, value: float) -> bool:
    return not sign or bool(_COMPARISONS[sign](value, bound))


def _choose_renderer(tokens: list[_Token], brackets: list[str], is_1904: bool) -> Renderer:
    if elapsed := next((text for text in brackets if re.fullmatch("h+|m+|s+", text)), ""):
        return _minutes if elapsed[0] == "m" else _duration
    codes = re.sub(r"s\.0+", "s", "".join(token.code for token in tokens))
    if any(mark in codes for mark in (*_DIGITS, *_GENERAL)):
        render = _number_renderer(tokens)
        symbols = (*(token.text for token in tokens), *brackets)
        return (
            (lambda value: Money(render(value))) if any(map(_CURRENCY.match, symbols)) else render
        )
    if re.search("[ymdhs]|aaa", codes):
        if re.search("[dhs]|aaa", codes):  # a day, a time or a weekday
            shown = "ymd"
        elif "m" in codes:
            shown = "ym"
        else:
            shown = "y"
        return partial(_date, shown, is_1904)
    word = _word(tokens)  # as in [=1]"男";[=2]"女"
    return (lambda _: word) if word else _plain


def _number_renderer(tokens: list[_Token]) -> Renderer:
    digit_indexes = [at for at, token in enumerate(tokens) if token.code in (*_DIGITS, *_GENERAL)]
    before = tokens[: digit_indexes[0]]
    body = tokens[digit_indexes[0] : digit_indexes[-1] + 1]
    after = tokens[digit_indexes[-1] + 1 :]
    if any(token.code == "%" for token in tokens):
        return lambda value: f"{_shift(value, 2)}%"
    unit = "" if _word(after) in _LABELS else _word(after)
    if power := _scale(body, after):
        # 35000 in 0!.0,"万" gives "3.5万". A scale without a word here gives the full number.
        multiplier = _MULTIPLIERS.get(power, "")
        unit = _MULTIPLIER.sub("", unit)
        return lambda value: _shift(value, -power if multiplier else 0) + multiplier + unit
    body = body[-_MAX_PLACES:]
    prefix = _word(before)
    digits = partial(_digits, body, "".join(token.code for token in body))
    return (lambda value: prefix + digits(value) + unit) if prefix or unit else digits


def _scale(body: list[_Token], after: list[_Token]) -> int:
    """Return the power of ten by which a format such as 0!.0,"万" shrinks the shown number."""
    # Each trailing comma divides by 1,000, and each digit after a literal point by 10.
    commas = next((at for at, token in enumerate(after) if token.code != ","), len(after))
    points = [at for at, token in enumerate(body) if token == ("", ".")]
    decimals = sum(token.code in _DIGITS for token in body[points[0] :]) if points else 0
    is_amount = commas or _MULTIPLIER.match(_word(after)) or decimals == 4  # not 0000"."00
    return 3 * commas + decimals if is_amount and len(points) < 2 else 0


def _digits(body: list[_Token], codes: str, value: float) -> str:
    text = _plain(value)
    if codes.endswith(".00") and re.fullmatch(r"(19|20)\d\d\.1", text):
        return f"{text}0"  # October, which would otherwise read as January
    if codes.endswith(".00") and is_shortened(text):
        return TwoDecimals(text)  # only a reader of dates has a use for the zero
    if not text.isdigit() or re.search(r"[.,/]|e[+-]", codes):
        return text
    text = text.zfill(codes.count("0"))
    if not any(token.text.isalpha() and token.code not in _GENERAL for token in body):
        return text
    shown = ""  # words between the digits, as in 0000"年"00"月"
    for token in reversed(body):
        if token.code in _DIGITS:
            shown = text[-1:] + shown
            text = text[:-1]
        else:
            shown = token.text + shown
    return text + shown


def _word(tokens: list[_Token]) -> str:
    """Return the literal text without its decoration, or "" if it has no letters."""
    text = "".join(token.text for token in tokens).strip(" \u3000,.()（）-+¥￥$")
    return text if any(map(str.isalpha, text)) else ""


def _plain(value: float) -> str:
    return str(int(value)) if value.is_integer() else f"{value:.15g}"


def _shift(value: float, power: int) -> str:
    return f"{Decimal(_plain(value)).scaleb(power).normalize():f}"


def _date(shown: str, is_1904: bool, value: float) -> str:
    """Format a date or time. A hidden day or month is dropped only if it is the first."""
    if not 0 <= value < _LAST_DAY:
        return _plain(value)
    days = value + (_DAYS_TO_1904 if is_1904 else value < _FALSE_LEAP_DAY)
    moment = _EPOCH + timedelta(milliseconds=round(days * 86_400_000))
    clock = f"{moment.hour}:{moment.minute:02}"  # not 02:00, since 2:00 may mean the afternoon
    if value < 1:
        return clock
    day = moment.date().isoformat()
    if moment.time() != time():
        return f"{day} {clock}"
    if shown == "y" and day.endswith("-01-01"):
        return day[:4]
    return day[:7] if shown == "ym" and moment.day == 1 else day


def _duration(days: float) -> str:
    hours, minutes = divmod(round(abs(days) * 1440), 60)
    return f"{'-' * (days < 0)}{hours}:{minutes:02}"


def _minutes(days: float) -> str:
    return f"{round(days * 1440)}分钟"
