"""Word the certificates and the list of names in the caller's language."""

from datetime import date
from typing import NamedTuple

from services.hours.benefits.commendations.domain import Terms
from services.hours.benefits.commendations.views.recipients import Commendation, StarHolder
from services.hours.context import Context
from shared.documents.tables import format_full_date
from shared.documents.word import OfficialDocument
from shared.language.english import agree
from shared.pages.words import stars, t
from shared.web.problems import language


class HonourPaper(NamedTuple):
    """The texts of a certificate of honour or of a star rating."""

    heading: str
    name: str
    citation: str
    """The sentence that ends in the ``title``, which has a line of its own."""
    title: str
    thanks: str
    giver: str
    issued_on: str
    star: int = 0


class NameList(NamedTuple):
    """A commendation's list for sharing, which leaves out the names that must stay private."""

    title: str
    lines: list[str]
    closing: tuple[str, str]

    @property
    def text(self) -> str:
        return "\n".join([self.title, *self.lines, *self.closing])

    def to_docx(self) -> bytes:
        document = OfficialDocument(self.title)
        for line in self.lines:
            document.paragraph(line)
        document.closing(self.closing)
        return document.to_bytes()


def clean_terms(terms: Terms, context: Context) -> Terms:
    """Hide protected names in the title and the giver, which are typed by hand."""
    # A commendation belongs to no organisation: its giver is a text.
    clean = context.store.build_filter([terms.title, terms.unit], set(), context.today).for_public
    return terms._replace(title=clean(terms.title), unit=clean(terms.unit))


def describe_honour(terms: Terms) -> str:
    """Name the honour with its year: 2026年度优秀志愿者."""
    if terms.is_year_in_title:
        return terms.title
    return t(f"{terms.for_year}年度{terms.title}", f"{terms.title}, {terms.for_year}")


def word_honour(name: str, terms: Terms) -> HonourPaper:
    year = "" if terms.is_year_in_title else t(f"{terms.for_year}年度", f" in {terms.for_year}")
    citation = t(
        f"在{year}志愿服务工作中表现突出，{_choose_verb(terms.title)}",
        f"is commended for outstanding service{year} as",
    )
    return HonourPaper(
        heading=t("荣誉证书", "Certificate of Honour"),
        name=name,
        citation=citation,
        title=terms.title,
        thanks=_thanks(),
        giver=terms.unit,
        issued_on=_format_date(terms),
    )


def word_star(holder: StarHolder, office: str, today: date) -> HonourPaper:
    day = format_full_date(today, language())
    hours = holder.minutes // 60  # never more than she has served
    rating = stars(holder.star)
    citation = t(
        f"截至{day}，累计参加志愿服务{hours}小时，被评定为",
        agree(f"has served {hours:,} hour[s] as of {day}, and is a", hours),
    )
    return HonourPaper(
        heading=t("星级志愿者证书", "Star Volunteer Certificate"),
        name=holder.name,
        citation=citation,
        title=t(f"{rating}志愿者", f"{rating} volunteer"),
        thanks=_thanks(),
        giver=office,
        issued_on=day,
        star=holder.star,
    )


def word_name_list(commendation: Commendation, context: Context) -> NameList:
    """List the names by organisation. The others are only counted, without their organisation."""
    terms = clean_terms(commendation.terms, context)
    by_organisation: dict[str, list[str]] = {}
    commended = [row for row in commendation.recipients if not row.is_revoked]
    for holder in commended:
        if holder.is_named:
            by_organisation.setdefault(holder.organisation, []).append(holder.name)
    lines = [
        organisation + t("：", ": ") + t("、", ", ").join(names)
        for organisation, names in by_organisation.items()
    ]
    if unnamed := sum(not holder.is_named for holder in commended):
        lines.append(t(f"（{unnamed}人不列姓名）", f"(Not named: {unnamed})"))
    count = len(commended)
    opening = t(
        f"以下{count}名志愿者在志愿服务工作中表现突出，现予通报表扬。",
        agree(f"We commend {count} volunteer[s] for outstanding service.", count),
    )
    return NameList(
        title=describe_honour(terms) + t("名单", ""),
        lines=[opening, *lines],
        closing=(terms.unit, _format_date(terms)),
    )


def _choose_verb(title: str) -> str:
    """Choose the Chinese verb for praise (通报表扬), a prize (贡献奖) or a title (助老之星)."""
    if title.endswith(("表扬", "表彰", "嘉奖")):
        return "特予"
    return "荣获" if title.endswith("奖") else "被评为"


def _thanks() -> str:
    return t("特发此证，以资鼓励。", "With our thanks and appreciation.")


def _format_date(terms: Terms) -> str:
    return format_full_date(date.fromisoformat(terms.date), language())
