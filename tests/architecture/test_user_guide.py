"""The user guide is written for people, and its how-tos quote the interface correctly."""

import re

from deploy.pictures.catalogue import HOW_TOS
from shared.office.guide.pages import public_names
from shared.office.guide.sources import is_how_to, page_names, read_source
from tests.architecture.sources import files, find

TECHNICAL = re.compile(
    r"\b(?:GET|POST|PUT|PATCH|DELETE)\b|/api/(?:v1|docs)"
    r"|`/(?!kiosk`|desk/requests/new`)\w+"  # people type these two into a browser
    r"|\b[A-Z]+(?:_[A-Z]+)+\b|`[A-Z]{4,}`|`[a-z]+(?:_[a-z]+)+`"  # settings and API fields
    r"|```|\bkindhours [a-z]+|`make |`--\w+"  # commands and their options
)
LABEL = re.compile(r"\*\*(.+?)\*\*")
TEXT_PAIR = re.compile(r'(?="([^"\n]+)",\s*"([^"\n]+)")')
JOBS = [name for name in page_names() if is_how_to(name)]


def test_the_guide_has_no_route_setting_or_command() -> None:
    """Routes belong in docs/api, and settings and commands in docs/operate."""
    assert [
        f"{name} ({language}): {match}"
        for name in page_names()
        for language in ("zh", "en")
        for match in TECHNICAL.findall(read_source(name, language))
    ] == []


def test_both_languages_of_a_how_to_quote_the_same_labels_of_the_interface() -> None:
    sources = [*files("services", "shared"), *find("services/**/*.html", "shared/**/*.html")]
    pairs = {pair for path in sources for pair in TEXT_PAIR.findall(path.read_text("utf-8"))}
    quoted = [
        (name, pair)
        for name in JOBS
        for pair in zip(
            LABEL.findall(read_source(name, "zh")),
            LABEL.findall(read_source(name, "en")),
            strict=True,
        )
    ]
    assert [(name, pair) for name, pair in quoted if pair not in pairs] == []


def test_the_how_tos_that_volunteer_pages_name_are_public() -> None:
    templates = "".join(path.read_text("utf-8") for path in find("services/**/*.html"))
    named = set(re.findall(r'set how_to = "(.*?)"', templates))
    assert named
    assert named <= set(public_names())


def test_every_how_to_shows_a_picture_that_can_be_retaken() -> None:
    assert sorted(shot.name for shot in HOW_TOS) == sorted(JOBS)
    for name in JOBS:
        for language in ("zh", "en"):
            assert f"/how-to/{name}.{language}.png)" in read_source(name, language)
