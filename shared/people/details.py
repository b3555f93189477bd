"""Parse a line that names one person: "2. 王桂花 女 62岁", "138 0013 8000", "Mary Li 1962".

``_read_details`` takes the details out one kind at a time, and leaves "|" in their place. The order
matters: ID numbers, then phones and volunteer numbers, then birth dates, then ages. What remains is
the sex and the words of the name. The first line above gives 王桂花, female, aged 62.
"""

import re
import unicodedata
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

import phonenumbers

from shared.parsing.cells import strip_list_marker
from shared.parsing.date_forms import YEAR_FIRST
from shared.parsing.identity_numbers import IDENTITY_NUMBER, check_character, redact
from shared.parsing.text import HAN, clean_text
from shared.people.emoji import TEXT_EMOJI
from shared.refusal import Invalid

MAX_LINE_LENGTH = 200
LABELS = (
    "姓名|名字|性别|年龄|出生日期|出生年月日?|出生年份|生日|联系方式|(?:联系)?(?:电话|手机)(?:号码?)?"
    "|身份证(?:号码?)?|证件号码?|(?:志愿者)?编号|name|sex|gender|age|born|birth date|phone|mobile"
    "|tel|(?:volunteer |id )?number"
)
_MAX_AGE = 120
_MAX_NAME_LENGTH = 50
_SEXES = {
    **dict.fromkeys(("女", "女性", "f", "female"), "female"),
    **dict.fromkeys(("男", "男性", "m", "male"), "male"),
}
_NAME_SIGNS = {"·": "•‧・･∙⋅", "'": "’‘ʼ`´", "-": "‐‑‒–—−"}
_SIGN_TABLE = {ord(other): sign for sign, others in _NAME_SIGNS.items() for other in others}
# Any single character, or one of the surnames that have two.
_SURNAME = re.compile(".|欧阳|司马|上官|诸葛|东方|皇甫|尉迟|公孙|慕容|司徒|夏侯|令狐|宇文|端木")

_EMOJI_NUMBER = re.compile(r"^(?:[❶-➓㉑-㉟㊱-㊿]|(?:\d\ufe0f?\u20e3)+)")
_LINE_NUMBER = re.compile(
    r"^(?:\d{1,5}\t"
    r"|(?!1\d\d[ -]\d{4}[ -]?\d{4}(?!\d)|\(?0\d\d[ )-]+\d)"  # not the first group of a phone
    r"[(\[【#]?\d{1,3}(?!\d|\s*周?岁)(?:号|[.)\]】、。,:])?)"
)
_LABEL = re.compile(
    rf"(?<![a-z])(?:{LABELS})\s*:|(?=[{HAN}])(?:{LABELS})|\b(?:aged?|born|tel|phone)(?= ?[+\d])",
    re.IGNORECASE,
)
_LONG_NUMBER = re.compile(
    r"(?<![\dA-Za-z])(?:"
    r"(?:(?:\+|00)86[ -]?|86(?=1))?1[3-9]\d[ -]?\d{4}[ -]?\d{4}(?:\.0)?"  # mobile
    r"|\+\d{8,15}|\+\d{1,3}(?:[ -]\(?\d{1,4}\)?)?(?:[ -]\d{3,11})+"  # abroad
    r"|\(?0\d{2,3}\)?[ -]?\d{3,4}[ -]?\d{4}"  # landline
    r"|\d{4}[ -]\d{4}[ -]\d{4}|\d{9,}"
    r")(?!\d)"
)
_BIRTH = re.compile(rf"(?<![\dA-Za-z]){YEAR_FIRST}(?:出?生)?(?!\d)")
# 62岁, or a bare number that stands alone or follows the sex: "王芳 62" and "女62", but not
# "王芳62".
_AGE = re.compile(
    r"(?<![\d.])(\d{1,3}) ?(?:周?岁|years?(?: old)?)|(?<![^\s|男女])(\d{1,3})(?![^\s|])"
)
_SEPARATOR = re.compile(r"[\t\n,;、。!~:/()\[\]【】\"“”@]|[-+](?=\s*\|)|(?<=\|)[-+](?!\d)")
OWNER = (
    "(?:[他她]|孩子)?(?:妈妈?|爸爸?|[父母]亲|父母|家长|监护人|爷爷|奶奶|外[公婆]|姥[姥爷]|儿子|女儿"
    "|儿媳|女婿|孙[子女]|老[伴公婆]|爱人|丈夫|妻子|哥哥|姐姐|弟弟|妹妹|家[人属里]|邻居|本人)的?"
    "|(?:m[uo]m|mother|dad|father|parent|guardian|son|daughter|wife|husband)(?:'s)? ?"
)
# A note on whose phone it is: 妈妈电话 (mother's phone), or (女儿) (daughter) after a number.
_PHONE_NOTE = re.compile(
    rf"(?:(?<![a-z{HAN}])|(?<=\d岁))(?:{OWNER})"
    rf"(?:(?:联系)?(?:电话|手机)(?:号码?)?|号码?|phone(?: number)?|mobile|number)(?![a-z{HAN}])"
    rf"|(?<=\d{{4}}) ?\((?:{OWNER})\)",
    re.IGNORECASE,
)
# The +1 of 戴丽萍+1, but not the start of a phone (+1 212…) or an age (+8岁).
_COMPANIONS = re.compile(r"[+＋➕]\ufe0f? ?(\d)(?![ (-]*\d{3}|\d|周?岁)")
_HAN_WORD = re.compile(f"[{HAN}]+")


class WhoIsThat(Invalid):
    zh = "请填写姓名、手机号或志愿者编号。"
    en = "Enter a name, phone number or volunteer number."


class LineTooLong(Invalid):
    zh = "每行最多{limit}个字，请每行只写一人。"
    en = "Each line must be {limit} characters or fewer. Enter one person per line."


class ConflictingDetails(Invalid):
    zh = "这一行写了不止一个性别、年龄或号码。请核对，每行只写一人。"
    en = "This line has conflicting genders, ages or numbers. Enter one person per line."


class InvalidNumber(Invalid):
    zh = "“{text}”不是有效的电话、志愿者编号、身份证号、年龄或出生日期，请核对。"
    en = "“{text}” is not a valid phone number, volunteer number, ID number, age or birth date."


class InvalidIdentityNumber(Invalid):
    zh = "身份证号有误，请核对或删去。"
    en = "The ID number is not valid. Correct it or leave it out."


@dataclass(frozen=True, slots=True)
class PersonDetails:
    """The details parsed from one line."""

    words: tuple[str, ...] = ()
    """The name, and any other text: a remark or a second name. Nothing is dropped."""
    number: str | None = None
    phone: str | None = None
    """E.164."""
    sex: str | None = None
    born: str | None = None
    """As precise as given: 1962, 1962-03 or 1962-03-12."""
    age: int | None = None
    has_identity_number: bool = field(default=False, compare=False)
    """The number supplied ``born`` and ``sex``. It is not retained."""

    @property
    def name(self) -> str:
        return " ".join(self.words)

    @property
    def has_clean_name(self) -> bool:
        """Whether the text is a single name that a new record could have."""
        return len(self.words) == 1 and len(self.name) <= _MAX_NAME_LENGTH and _is_name(self.name)

    def birth_date(self, today: date) -> date | None:
        """Return the birth date; the first day of the month or year if only that is known."""
        if self.born:
            return date.fromisoformat(f"{self.born}-01-01"[:10])
        return None if self.age is None else date(today.year - self.age, 1, 1)


def strip_line_number(line: str) -> str:
    """Normalise a line and remove its list number: "1.", "(2)", "③", a spreadsheet's first cell."""
    line = TEXT_EMOJI.sub(" ", clean_text(line)).strip()
    if not line.startswith(("(0", "（0")):  # an area code
        line = _EMOJI_NUMBER.sub("", strip_list_marker(line))
    line = unicodedata.normalize("NFKC", line.translate(_SIGN_TABLE))
    return _LINE_NUMBER.sub("", line.strip()).strip()


def parse_person(line: str, today: date) -> PersonDetails:
    """Read the details in any order. Raises the refusals of this module."""
    if len(line) > MAX_LINE_LENGTH:
        raise LineTooLong(limit=MAX_LINE_LENGTH)
    text = _COMPANIONS.sub(r",+\1,", strip_line_number(line))
    text = "".join(" " if is_emoji(char) else char for char in text)
    if _PHONE_NOTE.search(text):
        details = _read_details(_PHONE_NOTE.sub("|", text), today)
        if details.words and details.phone:  # without a name, the phone would match its owner
            return details
    return _read_details(text, today)


def count_companions(line: str) -> int:
    """Count the unnamed people that a line brings along: "戴丽萍+1"."""
    return sum(map(int, _COMPANIONS.findall(line)))


def _read_details(text: str, today: date) -> PersonDetails:
    reader = _Reader(today)
    text = _LABEL.sub("|", text)
    text = IDENTITY_NUMBER.sub(reader.read_identity_number, text)
    text = re.sub(rf"(?<=[{HAN}|])\+(?=1[3-9]\d{{9}})", "|", text)  # 姓名+电话, not North America
    text = _LONG_NUMBER.sub(reader.read_number, text)
    text = _BIRTH.sub(reader.read_birth, redact(text))
    text = re.sub(rf"(?<=[{HAN}])(?:-+|\+(?=[{HAN}]|\d\d))", "|", text)
    text = _AGE.sub(reader.read_age, _SEPARATOR.sub("|", text))
    words = [word for cell in text.split("|") for word in reader.read_words(cell)]
    details = replace(reader.details, words=tuple(words))
    if details.born and details.age and not is_age(details.age, details.born, today):
        raise ConflictingDetails()
    if not (details.words or details.number or details.phone):
        raise WhoIsThat()
    return details


def is_age(age: int, born: str, today: date) -> bool:
    """Compare within a year: people give completed years (周岁) or the running year (虚岁)."""
    return abs(today.year - int(born[:4]) - age) <= 1


class _Reader:
    """Collector of a line's details. Each regex callback leaves a separator in the line."""

    def __init__(self, today: date) -> None:
        self.today = today
        self.details = PersonDetails()

    def _set(self, name: str, value: Any) -> str:
        if getattr(self.details, name) not in (None, False, value):
            raise ConflictingDetails()
        self.details = replace(self.details, **{name: value})
        return "|"

    def _set_birth(self, parts: list[str], error: Invalid) -> str:
        try:
            day = date(*[*map(int, parts), 1, 1][:3])
        except ValueError:
            raise error from None
        if day > self.today or self.today.year - day.year > _MAX_AGE:
            raise error
        born = day.isoformat()[: 1 + 3 * len(parts)]  # 1962, 1962-03 or 1962-03-12
        # A less exact date that agrees, such as 1962 beside an ID number, is no conflict.
        return "|" if (self.details.born or "").startswith(born) else self._set("born", born)

    def read_identity_number(self, match: re.Match[str]) -> str:
        number = re.sub("[ -]", "", match[0]).upper().replace("×", "X")
        if number.startswith("0086"):  # a phone with its country code
            return match[0]
        if len(number) == 15:  # the older format, without the century or a check character
            number = f"{number[:6]}19{number[6:]}"
        elif check_character(number[:17]) != number[17]:
            raise InvalidIdentityNumber()
        self._set("has_identity_number", True)
        if not number.startswith("9"):  # a foreign resident's card does not encode it reliably
            self._set("sex", "male" if int(number[16]) % 2 else "female")
        return self._set_birth(
            [number[6:10], number[10:12], number[12:14]], InvalidIdentityNumber()
        )

    def read_number(self, match: re.Match[str]) -> str:
        digits = re.sub(r"[^\d+]", "", match[0].removesuffix(".0"))
        if re.fullmatch(r"[1-9]\d{11}", digits):  # twelve digits are a volunteer number
            return self._set("number", digits)
        if re.fullmatch(r"1[3-9]\d{9}", digits):
            return self._set("phone", f"+86{digits}")
        if phone := _to_e164(digits if digits[0] in "+0" else f"+{digits}"):
            return self._set("phone", phone)
        raise InvalidNumber(text=redact(match[0]))

    def read_birth(self, match: re.Match[str]) -> str:
        parts = re.findall(r"^\d{4}|\d\d?", match[0])  # 19850312 has no separators
        return self._set_birth(parts, InvalidNumber(text=match[0]))

    def read_age(self, match: re.Match[str]) -> str:
        age = int(match[1] or match[2])
        if not 0 < age <= _MAX_AGE:
            raise InvalidNumber(text=match[0])
        return self._set("age", age)

    def read_words(self, cell: str) -> list[str]:
        """Take out the sex and join the words of one name: "王 芳", "Mary Li"."""
        cell = re.sub(rf"\s*·\s*|(?<=[{HAN}])\.(?=[{HAN}])", "·", cell).strip(" ·-.'")
        tokens = [token for token in cell.split() if token.strip("-·.")]
        words: list[str] = []
        previous = ""
        for index, token in enumerate(tokens):
            # M before another word is an initial in "Mary M Li", but the sex in "Jo Li M".
            is_initial = token in ("F", "M") and _is_alphabetic("".join(tokens[index + 1 :][:1]))
            if token.casefold() in _SEXES and not is_initial:
                self._set("sex", _SEXES[token.casefold()])
                previous = ""
                continue
            if _is_alphabetic(previous) and _is_alphabetic(token):
                words[-1] += f" {token}"
            elif _continues_chinese_name(words[-1] if previous else "", previous, token):
                words[-1] += token
            else:
                words.append(token)
            previous = token
        return words


def _continues_chinese_name(name: str, previous: str, token: str) -> bool:
    """Check whether ``token`` continues a spaced-out name, as in "王 桂花" or "王 桂 花"."""
    if not _HAN_WORD.fullmatch(name + token):
        return False
    if _SURNAME.fullmatch(name):
        return len(token) <= 2
    return len(name) == 2 and len(previous) == len(token) == 1


def _to_e164(digits: str) -> str | None:
    try:
        phone = phonenumbers.parse(digits, "CN")
    except phonenumbers.NumberParseException:
        return None
    if not phonenumbers.is_valid_number(phone):
        return None
    return phonenumbers.format_number(phone, phonenumbers.PhoneNumberFormat.E164)


def is_emoji(char: str) -> bool:
    return unicodedata.category(char) in ("So", "Sk") or char in "\ufe0f\u200d"


def _is_name(text: str) -> bool:
    rest = _HAN_WORD.sub("", text)
    return all(char in "·-' ." or unicodedata.category(char)[0] in "LM" for char in rest)


def _is_alphabetic(word: str) -> bool:
    """Return whether the word could be part of a name that is written with spaces."""
    return bool(word) and _is_name(word) and not _HAN_WORD.search(word)
