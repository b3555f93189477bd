"""Text helpers of the plan reader. Each keeps the positions of the characters."""

import re

from shared.parsing.numbers import number_in

_HALF_WIDTH = str.maketrans(
    "０１２３４５６７８９％．（）：；，！？～〜－—–―‐　\xa0", "0123456789%.():;,!?~~-----  "
)
_QUOTED = re.compile(r'“[^“”\n]{0,60}”|《[^《》\n]{0,80}》|"[^"\n]{0,60}"|「[^「」\n]{0,60}」')
_CHINESE = re.compile("[\u3400-\u9fff]")
_PAGE_NUMBER = re.compile(r"-+ ?[0-9]{1,3} ?-+|第 ?[0-9]{1,3} ?页(?:[ ,/]*共 ?[0-9]{1,3} ?页)?")
# Typists and web pages put a letter, a digit, a circle or a placeholder in place of 〇, or drop it.
_ZEROS = "〇○◯零OoＯｏΟО0?□"
_HAN_YEAR = re.compile(rf"二[{_ZEROS}][{_ZEROS}一二三四五六七八九]{{2}}(?=年)")
_YEAR_WITHOUT_ZERO = re.compile(
    r"(?<![一二三四五六七八九十])二 ?([一二三四][一二三四五六七八九])(?=年)"
)
_HAN_DIGITS = str.maketrans(_ZEROS + "一二三四五六七八九", "0" * len(_ZEROS) + "123456789")
# A private-use character that replaces each character of a quoted name, and its quotation marks.
MASK = "\ue000"


def fold(text: str) -> str:
    """Return the text with half-width digits, punctuation and spaces, and one kind of dash."""
    return text.translate(_HALF_WIDTH)


def mask_quotes(text: str) -> str:
    """Return the folded text with quoted names hidden: their numbers and commas mean nothing."""
    return _QUOTED.sub(lambda quoted: MASK * len(quoted[0]), fold(text))


def with_digit_years(text: str) -> str:
    """Write years such as 二〇三一年, 二O三一年 and 二三一年 in digits.

    Unlike the other helpers, this lengthens the text, by one character for each lost 〇. 二三年
    stays as it is: it may be 2023, 2030 or "two or three years".
    """
    text = _HAN_YEAR.sub(lambda year: year[0].translate(_HAN_DIGITS), text)
    return _YEAR_WITHOUT_ZERO.sub(lambda year: "20" + year[1].translate(_HAN_DIGITS), text)


def has_chinese(text: str) -> bool:
    return bool(_CHINESE.search(text))


def is_page_number(text: str) -> bool:
    """Return whether a line is a page number that was copied from a PDF: — 3 —, 第3页."""
    return bool(_PAGE_NUMBER.fullmatch(fold(text[:30]).strip()))


def width_of(text: str) -> int:
    """Return the printed width, in which a Chinese character counts twice."""
    return 2 * len(text) - len(text.encode("ascii", "ignore"))


def read_whole_number(numeral: str) -> int:
    """Return the value of digits or a Chinese numeral, or 0 if it has none, as in 三八."""
    return int(number_in(numeral) or 0)
