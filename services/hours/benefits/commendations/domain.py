"""A commendation's terms and errors."""

import re
from typing import NamedTuple

from shared.ids import id_from
from shared.refusal import Conflict, Invalid, NotFound

_YEAR = re.compile(r"(?<!\d)(?:19|20)\d\d(?!\d)")
_PLAIN_DIGITS = str.maketrans("０１２３４５６７８９", "0123456789")
_QUOTED = re.compile(r'[“"「]([^“”"「」]+)[”"」]')


class NoSuchCommendation(NotFound):
    zh = "未找到这次表扬。"
    en = "Commendation not found."


class NothingToPrint(Conflict):
    zh = "没有可打印的证书：荣誉已撤销，或账号已注销。"
    en = "There is nothing to print: the honours were revoked or the accounts deleted."


class NobodyHasStar(Conflict):
    zh = "所选人员中没有在册的星级志愿者。"
    en = "None of these people is an active volunteer with a star rating."


class TitleNamesOtherYear(Invalid):
    zh = "名称中的年份与所选的{year}年度不一致，请核对。"
    en = "The title names another year than {year}. Check both."


class AlreadyCommended(Conflict):
    zh = "{names}已有{year}年度的这项荣誉。请取消勾选，或改用其他名称。"
    en = "Already holding this honour for {year}: {names}. Untick them, or use another title."


class Terms(NamedTuple):
    """The fields that a commendation's honours share. ``unit`` is the giver."""

    title: str
    for_year: int
    unit: str
    date: str

    @property
    def commendation_id(self) -> str:
        return id_from("commendation", self.title, str(self.for_year), self.unit, self.date)

    @property
    def is_year_in_title(self) -> bool:
        return str(self.for_year) in self.title


def read_title(text: str, for_year: int) -> str:
    """Return the title without quotation marks around it, which messages and reports add.

    Full-width digits become plain ones, so that a year in the title is recognised.

    >>> read_title("“2026年度优秀志愿者”", 2026)
    '2026年度优秀志愿者'

    Raises TitleNamesOtherYear.
    """
    text = text.translate(_PLAIN_DIGITS)
    years = _YEAR.findall(text)
    if years and str(for_year) not in years:
        raise TitleNamesOtherYear(field="title", year=for_year)
    quoted = _QUOTED.fullmatch(text)
    return quoted[1] if quoted else text
