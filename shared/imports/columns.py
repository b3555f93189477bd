"""Import column definitions and the parsers that turn cell text into values.

A ``Column`` defines a field of an import, such as the name. The uploaded sheet's own columns are
matched to fields by their headings: 姓名, 名字 and "Full name" may all give that field. A field can
also come from a caption, which is a sheet's name, title or section title.

Every parser takes a cell's text and the date formats of the mapping file, which most ignore.

An export quotes a text that would otherwise be misread, and ``unquote`` restores it.
``option_text`` removes a survey tool's additions from an answer. ``error.asking`` attaches a
question, with which the review page lets the uploader correct all such cells at once.
"""

import re
import unicodedata
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from shared.imports.layout import Heading
from shared.imports.questions import Question, unknown_value
from shared.imports.quoting import unquote, unquote_list
from shared.imports.surveys import option_text
from shared.parsing.amounts import read_amount
from shared.parsing.cells import UNCALCULATED, split_list
from shared.parsing.durations import exact_minutes
from shared.parsing.marks import read_answer
from shared.parsing.numbers import COUNT, number_in
from shared.parsing.readings import CellReading
from shared.parsing.text import clean_text
from shared.refusal import Invalid, Refusal

Parse = Callable[[str, Sequence[str]], Any]
OWN_SOURCE = "Kindhours"  # the source of rows that another installation exported
_MAX_COUNT = 100_000
# Only dashes, slashes or dots, or a survey tool's (空) (empty) and (跳过) (skipped).
_PLACEHOLDER = re.compile(r"[-‐-―－/／\\、.·\s]+|[(（](?:空|跳过)[)）]")
NO_VALUE = re.compile(r"(?:暂?无|暂?没有|空|未填写?|不适用|n/a|none)[。.]?", re.I)
# A consent, such as 已签 (signed) or 本人已阅读并同意 (I have read and agree).
# The groups capture the words for "not".
_AGREEMENT = re.compile(
    r"(?:已|(未))(?:签|同意)|(?:我|本人)?(?:已经?(?:阅读|知晓|知悉|了解)[并且]?)?(不)?同意"
)
_FORMULA_ERROR = re.compile(r"#(?:N/A|DIV/0!|REF!|VALUE!|NAME\?|NUM!|NULL!|SPILL!|CALC!|#+)")
_EXACT_DIGITS = 15  # numeric precision of spreadsheets


class CellMissing(Invalid):
    zh = "此列必填。"
    en = "This is required."


class CellUnreadable(Invalid):
    zh = "无法识别，应为{zh}。"
    en = "This value was not recognised. Enter {en}."


class CellFailed(Invalid):
    zh = "这个单元格的公式出错了，请直接填写内容。"
    en = "This cell contains a formula error. Enter the actual value."


class CellUncalculated(Invalid):
    zh = "单元格里的公式还没有算出结果。请用 Excel 或 WPS 打开文件后保存，或改为实际内容。"
    en = (
        "This cell's formula has no saved result. "
        "Open the file in Excel or WPS and save it, or enter the actual value."
    )


class CellShortened(Invalid):
    zh = (
        "表格软件只保留号码的前15位（有时写成科学计数），后面的已丢失：请把该列设为“文本”，"
        "重新填写。"
        "如果号码确实以000结尾，请不要导入，在网页上单独登记此人。"
    )
    en = (
        "The spreadsheet rounded this number to 15 digits or to a form like 1.38E+10. Format the "
        "column as text and enter it again. If it really ends in 000, add this record on the "
        "website."
    )


class CellTooLong(Invalid):
    zh = "最多{most}个字。"
    en = "Enter {most} characters or fewer."


@contextmanager
def blaming(field: str) -> Iterator[None]:
    """Report any refusal as an error in this field."""
    try:
        yield
    except Refusal as error:
        error.field = field
        raise


def normalise_code(text: str) -> str:
    """Normalise a code or number (NFKC), such as full-width digits. Do not use for free text."""
    return unicodedata.normalize("NFKC", text).strip()


def has_text(text: str) -> bool:
    """Return whether a cell has content. Placeholders such as / and - count as empty."""
    return bool(text) and (text[0].isalnum() or not _PLACEHOLDER.fullmatch(text))


def text_up_to(max_length: int) -> Parse:
    """Return a parser that accepts text up to the given length, unchanged."""

    def parse(text: str, _formats: Sequence[str]) -> str:
        if len(text := unquote(text)) > max_length:
            raise CellTooLong(most=max_length)
        return text

    return parse


def parse_remark(text: str, _formats: Sequence[str] = ()) -> str:
    return unquote(text)


def parse_code(text: str, _formats: Sequence[str] = ()) -> str:
    """Parse an ID number, phone number or area code. Raises CellShortened if truncated."""
    if (literal := unquote(text)) != text:
        return literal
    code = normalise_code(text).lstrip("'’")
    # 1.3800138001E+10 still has all its digits, but 1.38E+10 may have lost some.
    if match := re.fullmatch(r"(\d)(?:[.,](\d+))?[eE]\+?(\d{1,2})", code):
        digits = match[1] + (match[2] or "")
        if len(digits) != int(match[3]) + 1:
            raise CellShortened
        code = digits
    elif match := re.fullmatch(r"(\d{1,3}(?:,\d{3})+|\d{6,})(?:\.0+)?", code):
        code = match[1].replace(",", "")
    # A spreadsheet that stores a long code as a number replaces the further digits with zeros.
    if len(code) > _EXACT_DIGITS and code.isdigit() and not code[_EXACT_DIGITS:].strip("0"):
        raise CellShortened
    return code


@dataclass(frozen=True)
class Column:
    """The definition of an import column.

    ``also`` lists alternative headings. ``choices`` maps each allowed value to its accepted labels
    (Chinese, English, others). ``secret`` values are masked in error reports. ``listed`` columns
    appear in the template. A required column may be replaced by one named in ``unless``. 无 and the
    like count as empty, unless ``keeps_none``. The review page offers to fill a ``same_for_all``
    column with one value.
    """

    name: str
    zh: str
    en: str
    zh_help: str = ""
    en_help: str = ""
    parse: Parse = field(default=text_up_to(200))
    required: bool = False
    secret: bool = False
    listed: bool = True
    example: str = ""
    choices: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    also: tuple[str, ...] = ()
    unless: tuple[str, ...] = ()
    keeps_none: bool = False
    same_for_all: bool = False
    unit: str = ""
    """For an amount, what a plain number counts: HOURS, MINUTES, YUAN or ``units.PEOPLE``.

    A unit that the table states is appended to plain numbers, so ``parse`` must read 90分钟 or
    1.5万元. An amount in a merged cell is not simply copied to each of its rows.
    """
    identifies: bool = False
    """Whether it names the person of whom a table has many rows, perhaps only in the first."""
    lists_people: bool = False
    """Whether a cell may hold several names, each of which then has a row of its own."""
    repeats: bool = False
    """Whether many columns may have this field. Their values are the row's ``parts``."""
    is_list: bool = False
    """Whether a ``parse`` other than parse_list reads a list, whose items can be replaced."""
    stated_in: Callable[[str], str | None] | None = None
    """Reads the field from a sheet's name, title or section title, if it has no column."""
    suggestions: tuple[tuple[str, str], ...] = ()
    """Texts, in Chinese and English, to offer if a required field is missing. Chinese is stored."""

    is_hint: bool = False
    """Whether it only helps to answer a question, so that of several columns the first will do."""
    variants: tuple[str, ...] = ()
    """Names by which mappings mean one column of a field that ``repeats``, such as in_2019.

    Under ``headings``, such a name becomes the answer "<field> of <heading>". Under ``fields``, it
    becomes the heading of a part.
    """
    has_own_choices: bool = False
    """Whether a text that is none of the ``choices`` is left for the importer to check."""
    names_person: bool = False
    """Whether each cell is checked to be one real person's name."""
    keeps_distinctions: bool = False
    """Whether such a name may end in a remark that tells namesakes apart, as in 王芳（大）."""
    is_usually_single: bool = False
    """Whether a field that ``repeats`` is an ordinary value where it has only one source."""
    known_as: Callable[[Heading], bool] | None = None
    """Declares whole headings that ``also`` cannot list, such as every year."""
    fits: Callable[[str], bool] | None = None
    """Whether a text looks like this field. If half do not, the meaning must be confirmed."""
    default: tuple[str, str] | None = None
    """The default value in Chinese and English, as the review shows it."""
    default_with: tuple[str, ...] = ()
    """The fields of which a row must have one for the default to apply."""
    looks_like: Callable[[str], object] | None = None
    """Recognises a value in an unused column, which the review then offers for this field."""
    further: "Column | None" = None
    """The field of a second column that adds to this one's list, rather than replacing it."""
    names_row: bool = False
    """Whether questions use this field's value to say which rows they are about."""
    reads_addresses: bool = False
    """Whether this organisation field may be filled from the village in a home address."""
    is_remark: bool = False
    """Whether it takes the unused columns of remarks, and never refuses a row. It ``repeats``."""

    @property
    def labels(self) -> Mapping[str, tuple[str, ...]]:
        """The Chinese and English labels of a choice or yes/no column, by value."""
        yes_no = {"yes": ("是", "Yes"), "no": ("否", "No")} if self.parse is parse_yes_no else {}
        return self.choices or yes_no

    def options(self, language: str) -> list[tuple[str, str]]:
        return [(value, labels[language != "zh"]) for value, labels in self.labels.items()]

    @property
    def has_options(self) -> bool:
        return bool(self.choices) or self.parse in (parse_yes_no, parse_list)

    @property
    def holds_list(self) -> bool:
        return self.is_list or self.parse is parse_list

    def value(self, text: str, dates: Sequence[str]) -> Any:
        """Parse a cell, returning None if it is empty. Raises Invalid, naming this column."""
        text = clean_text(text).strip() if text else text
        is_none = (
            NO_VALUE.fullmatch(text) and not self.keeps_none and self.parse is not parse_yes_no
        )
        if self.is_remark and (_FORMULA_ERROR.fullmatch(text) or text == UNCALCULATED):
            return None
        try:
            if _FORMULA_ERROR.fullmatch(text):
                raise CellFailed
            if text == UNCALCULATED:
                raise CellUncalculated
            if is_none or not has_text(text):
                if self.required and not self.unless:
                    raise CellMissing().asking(*self._ask_about_blank(text))
                return None
            return self._choice(normalise_code(text)) if self.choices else self.parse(text, dates)
        except Invalid as error:
            error.field = self.name
            if self.parse is parse_yes_no and isinstance(error, CellUnreadable):
                error.asking(self._ask_about(text))
            raise

    def _choice(self, text: str) -> str:
        option = option_text(text)
        for value, labels in self.choices.items():
            if option.casefold() in (value.casefold(), *(label.casefold() for label in labels)):
                return value
        if self.has_own_choices:
            return text
        zh, en = ("/".join(label[n] for label in self.choices.values()) for n in (0, 1))
        raise CellUnreadable(zh=zh, en=en).asking(self._ask_about(text))

    def _ask_about_blank(self, text: str) -> list[Question]:
        options = [(zh, zh, en) for zh, en in self.suggestions]
        zh = f"有些行没有填写“{self.zh}”，应按什么导入？"
        en = f"Some rows have no “{self.en}”. What should it be?"
        question = unknown_value(self.name, text, options, typed=True)._replace(zh=zh, en=en)
        return [question] if options else []

    def _ask_about(self, text: str) -> Question:
        options = [(value, zh, en) for value, (zh, en, *_) in self.labels.items()]
        blank = [("", "不填", "Leave empty")] * (not self.required)
        return unknown_value(self.name, text, [*options, *blank])


def parse_number(text: str, _formats: Sequence[str] = ()) -> float:
    """Parse a decimal such as 2.5 or 2,5. The ambiguous form 1,234 is rejected."""
    match = re.fullmatch(
        r"([+-]?\d+)(?:\.(\d+)|,(\d{1,2}|\d{4,}))?(?:[eE]([+-]?\d\d?))?", normalise_code(text)
    )
    if match is None:
        raise CellUnreadable(zh="数字，如 2.5", en="a number such as 2.5")
    return float(f"{match[1]}.{match[2] or match[3] or 0}e{match[4] or 0}")


def parse_hours(text: str, _formats: Sequence[str] = ()) -> float:
    """Parse 2.5, 2:30, 1:33:10, 2小时30分 or 90 min into hours. Raises CellUnreadable."""
    if "," not in text and (minutes := exact_minutes(text)) is not None:
        return float(minutes / 60)
    try:
        return parse_number(text)  # a decimal comma, a sign or an exponent
    except CellUnreadable:
        raise CellUnreadable(zh="时长，如 2.5", en="a duration such as 2.5") from None


def parse_count(text: str, _formats: Sequence[str] = ()) -> int:
    """Parse a non-negative integer such as 20, 20人 or 1,000."""
    amount = number_in(text)
    try:
        number = parse_number(text) if amount is None else float(amount)  # a spreadsheet's 1.2E+01
    except CellUnreadable:
        number = -1
    if not 0 <= number <= _MAX_COUNT or not number.is_integer():
        zh, en = describe_unused(read_amount(text, COUNT))
        raise CellUnreadable(zh=f"非负整数{zh}", en=f"a whole number, 0 or more{en}")
    return int(number)


def describe_unused(reading: CellReading[Any]) -> tuple[str, str]:
    """Name the words that follow a readable value, for the end of a refusal in each language."""
    if not (reading.candidates and reading.unused):
        return "", ""
    return f"，后面不带“{reading.unused}”", f", without “{reading.unused}”"


def count_between(low: int, high: int, unit: str = "") -> Parse:
    def parse(text: str, _formats: Sequence[str]) -> int:
        if not low <= (number := parse_count(text.removesuffix(unit))) <= high:
            raise CellUnreadable(zh=f"{low}至{high}", en=f"{low} to {high}")
        return number

    return parse


def parse_list(text: str, _formats: Sequence[str] = ()) -> list[str]:
    """Parse a list in one cell, such as "急救、手语; driving"."""
    if items := unquote_list(text):
        return items
    for option in split_list(text):
        answer = option_text(option)
        items += [answer] if option.endswith(answer) else split_list(answer)  # typed into 其他〖…〗
    return [item for item in items if item and not NO_VALUE.fullmatch(item)]


def parse_labels(text: str) -> list[str]:
    """Parse a list of fixed labels. None contains a comma, so a line may hold several."""
    return parse_list(text.replace("\n", "、"))


def parse_yes_no(text: str, _formats: Sequence[str] = ()) -> bool:
    """Read 是, √ or "是，我同意"; all parts must agree. Raises CellUnreadable."""
    answers = {
        _is_yes(part.casefold())
        for part in split_list(option_text(normalise_code(text)).rstrip("。.!\ufe0f"))
    }
    if answers not in ({True}, {False}):
        raise CellUnreadable(zh="是/否", en="yes/no")
    return True in answers


def _is_yes(text: str) -> bool | None:
    if agreement := _AGREEMENT.fullmatch(text):
        return not any(agreement.groups())
    return read_answer(text).certain
