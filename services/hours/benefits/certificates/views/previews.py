"""Show drafts on a page, in the words of their PDF. A phone and WeChat need no PDF viewer."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from markupsafe import escape

from services.hours.benefits.certificates.domain.annex import Annex, word_annex
from services.hours.benefits.certificates.domain.certificate import Certificate
from services.hours.benefits.certificates.domain.front import Front, word_front
from services.hours.benefits.certificates.domain.labels import LABELS
from services.hours.benefits.certificates.views.rendering import find_branch_id
from services.hours.context import Context
from shared.language.typesetting import to_drawable
from shared.replicas.site import load_site


class PreviewSheet(NamedTuple):
    """A draft's texts. ``logo`` is the version of the letterhead's logo, if it has one."""

    language: str
    letterhead: str
    logo: str
    front: Front
    annex: Annex
    watermark: str


@dataclass(frozen=True, slots=True)
class PrintedText:
    """A text in the characters that the PDF has. A page does not translate it for its reader."""

    text: str

    def __html__(self) -> str:
        from shared.pdf.typeface import list_code_points  # imported lazily, as it loads fpdf2

        return str(escape(to_drawable(self.text, list_code_points(serif=True))))


def build_sheets(drafts: Sequence[Certificate], *, context: Context) -> list[PreviewSheet]:
    """Word drafts that will be in one PDF, and so share a letterhead."""
    from services.hours.benefits.certificates.views.pdf_layout import find_unprintable

    language = drafts[0]["language"]
    site = load_site(context.store.database, find_branch_id(drafts, context))
    return [
        PreviewSheet(
            language=language,
            letterhead=site.name_in(language),
            logo=site.logo,
            front=word_front(draft, unprintable=find_unprintable(draft["person"]["name"])),
            annex=word_annex(draft, context.zone),
            watermark=LABELS[language]["preview"],
        )
        for draft in drafts
    ]
