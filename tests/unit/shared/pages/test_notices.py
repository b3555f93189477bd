"""A large notice loses nothing without saying so."""

from random import Random

import pytest
from flask import Flask, Response, g

from shared.ids import id_from
from shared.pages import cookies
from shared.pages.notices import NextStep, Notice, Undo, leave_notice, read_notice

APP = Flask(__name__)


def carry(text: str, undo: Undo | None, next_step: NextStep | None = None) -> Notice | None:
    """Leave a notice, and read it as the next page does."""
    response = Response()
    with APP.test_request_context():
        leave_notice(response, text, text, undo, next_step=next_step)
    cookie = response.headers["Set-Cookie"].partition(";")[0]
    assert len(cookie) < 3100
    with APP.test_request_context(headers={"Cookie": cookie}):
        g.language_chosen = "en"
        return read_notice()


def chinese(length: int) -> str:
    """Return a text that compresses as badly as any."""
    return "".join(map(chr, Random(0).choices(range(0x4E00, 0x9FA5), k=length)))


def undo_of(people: int) -> Undo:
    return Undo("/withdraw", {"ids": " ".join(id_from(str(number)) for number in range(people))})


@pytest.fixture(autouse=True)
def plain_http(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cookies, "is_secure", lambda: False)


@pytest.mark.parametrize(("length", "people"), [(500, 1), (20, 100)])
def test_a_notice_arrives_whole_with_its_undo(length: int, people: int) -> None:
    assert carry(chinese(length), undo_of(people)) == Notice(chinese(length), undo_of(people))


def test_a_very_long_notice_is_shortened_visibly_and_keeps_its_undo_and_link() -> None:
    link = NextStep("/next", "下一步", "Next")
    notice = carry(chinese(20_000), undo_of(50), link)
    assert notice
    assert (notice.undo, notice.next_step) == (undo_of(50), link)
    assert notice.text.startswith(chinese(200))
    assert notice.text.endswith("…")


def test_a_notice_says_that_its_change_is_too_large_for_an_undo() -> None:
    assert carry("Saved.", undo_of(500)) == Notice(
        "Saved. Too much was changed to undo it with one button.", None
    )


@pytest.mark.parametrize("cookie", ["", "x", "AAAA", "W10=", "好"])
def test_a_damaged_notice_is_ignored(cookie: str) -> None:
    header = f"{cookies.NOTICE}={cookie}".encode().decode("latin-1")
    with APP.test_request_context(headers={"Cookie": header}):
        assert read_notice() is None
