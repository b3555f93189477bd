"""A certificate's pages: the first is complete and inside its frame, and the annex has the rest."""

from datetime import UTC
from io import BytesIO
from itertools import combinations

import pypdfium2
import pytest
from PIL import Image

from services.hours.benefits.certificates.domain.front import HolderDocument
from services.hours.benefits.certificates.views.pdf_layout import build_bundle
from shared.replicas.site import Letterhead
from tests.unit.hours.certificates.papers import ISSUER, longest_paper, paper, service

MILLIMETRE = 72 / 25.4
DOCUMENTS = {"v": HolderDocument("resident_card", "11010519491231002X")}
PLAIN = Letterhead("", None)


def render(*certificates, letterhead: Letterhead = PLAIN) -> pypdfium2.PdfDocument:
    return pypdfium2.PdfDocument(
        build_bundle(
            certificates, whose=letterhead, url="https://a.example", zone=UTC, documents=DOCUMENTS
        )
    )


def read(page: pypdfium2.PdfPage) -> str:
    return "".join(page.get_textpage().get_text_bounded().split())


def list_boxes(page: pypdfium2.PdfPage, kind: int) -> list[list[float]]:
    """Return the objects' left, bottom, right and top, in millimetres from the lower left."""
    return [[side / MILLIMETRE for side in item.get_bounds()] for item in page.get_objects([kind])]


def overlap(first: list[float], second: list[float]) -> bool:
    return all(first[n] < second[n + 2] and second[n] < first[n + 2] for n in (0, 1))


@pytest.mark.parametrize("count", [1, 15, 45])
def test_first_page_is_complete_and_each_annex_page_names_the_certificate(count: int) -> None:
    certificate = paper([service(f"活动{day % 9}", 60, day) for day in range(count)])
    front, *annex = map(read, render(certificate))
    for text in ("王秀英", f"共计{count}小时", "活动0", "周敏", "陈静", "扫码查验", "88001234"):
        assert text in front
    assert f"{ISSUER['name']}（盖章）2026年11月21日" in front
    for number, text in enumerate([front, *annex], 1):
        assert certificate["_id"] in text
        assert f"第{number}页，共{len(annex) + 1}页" in text
    assert all("签到记录的服务" in text and "日期与时间" in text for text in annex)
    assert sum(text.count("城东街道敬老院") for text in annex) == count
    assert f"合计{count}小时" in annex[-1]


@pytest.mark.parametrize("language", ["zh", "en"])
def test_longest_texts_stay_whole_apart_and_inside_the_frame(language: str) -> None:
    logo = BytesIO()
    Image.new("RGB", (400, 20)).save(logo, "PNG")
    certificate = longest_paper(language)
    page = render(certificate, letterhead=Letterhead("名称" * 30, logo.getvalue()))[0]
    text = read(page)
    for whole in (*certificate["issuer"].values(), "姓名" * 49 + "〓氏", "U+20BB7", "名称" * 30):
        assert whole in text
    images = list_boxes(page, pypdfium2.raw.FPDF_PAGEOBJ_IMAGE)
    boxes = [*images, *list_boxes(page, pypdfium2.raw.FPDF_PAGEOBJ_TEXT)]
    assert len(images) == 2, "the logo and the QR code"
    assert all(15 < box[0] < box[2] < 195 and 15 < box[1] < box[3] < 282 for box in boxes)
    assert [pair for pair in combinations(boxes, 2) if overlap(*pair)] == []


def test_each_certificate_of_a_bundle_has_its_own_pages_and_its_own_id_number() -> None:
    own = paper([service("值班")])
    other = paper([service("值班")], volunteer_id="w", _id="20261121-0000000000")
    pages = list(map(read, render(own, other)))
    assert ["11010519491231002X" in text for text in pages] == [True, False, False, False]
    assert ["第1页，共2页" in text for text in pages] == [True, False, True, False]
