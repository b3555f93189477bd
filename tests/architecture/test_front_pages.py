"""The links, commands, settings, button labels and pictures in the documentation exist.

PAGES is every Markdown file. SAID finds the (Chinese, English) interface texts in the source.
PRESSED finds the labels that a guide quotes: *emphasised* in English, “quoted” in Chinese. ROW
finds the (number, status) of each row in the table of features.
"""

import os
import re
from functools import cache
from pathlib import Path

import click
import pytest

from deploy.cli import main
from deploy.pictures.__main__ import PICTURES, drawings
from services.activities.core.attendance.domain.questions import CHOICE_LABELS
from shared.pages.menu import MENU
from tests.architecture.sources import ROOT, files, find

LINK = re.compile(r'\]\(([^)\s]+)\)|src="([^"]+)"')
HEADING = re.compile(r"^#+ (.+)$", re.MULTILINE)
COMMAND = re.compile(r"\bkindhours ([a-z][a-z-]+)(?: ([a-z][a-z-]+))?")
SETTING = re.compile(r"`([A-Z]+(?:_[A-Z]+)+)[`=]")
SAID = re.compile(
    r'\b(?:(?:t|Bilingual|Both|_kind|Part)\(|Transition\(\s*"\w+",)\s*"([^"]*)",\s*"([^"]*)"'
)
PRESSED = {"md": re.compile(r"(?<!\*)\*([^*\n]+)\*(?!\*)"), "zh.md": re.compile(r"“([^”]+)”")}
ROW = re.compile(r"^\| (\d+) \| .+? \| (.+?) \|", re.MULTILINE)
STATES = {"**available**": "**可用**", "partial": "部分实现", "not available": "未实现"}
NOT_SOURCE = {"var", ".venv", ".git", ".pytest_cache"}


def list_pages() -> list[Path]:
    pages = []
    for folder, subfolders, names in os.walk(ROOT):
        subfolders[:] = set(subfolders) - NOT_SOURCE
        pages += (Path(folder, name) for name in names if name.endswith(".md"))
    return sorted(pages)


PAGES = list_pages()


def anchors(page: Path) -> set[str]:
    """Return the anchors that GitHub generates for the page's headings."""
    headings = HEADING.findall(page.read_text(encoding="utf-8"))
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


@cache
def known() -> str:
    """Return the text of all files that may define a setting or a constant."""
    places = [ROOT / ".env.example", *files("deploy", "services", "shared")]
    return "\n".join(path.read_text(encoding="utf-8") for path in places)


@cache
def list_labels() -> list[tuple[str, str]]:
    """Return the interface's labels, each in Chinese and English."""
    sources = [*files("services", "shared"), *find("services/**/*.html", "shared/**/*.html")]
    return [label for path in sources for label in SAID.findall(path.read_text(encoding="utf-8"))]


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_every_relative_link_has_an_existing_target(page: Path) -> None:
    found = [one or other for one, other in LINK.findall(page.read_text(encoding="utf-8"))]
    for link in found:
        if "://" in link:
            continue
        file, _, heading = link.partition("#")
        assert (page.parent / file).exists(), link
        assert not heading or heading in anchors(page.parent / file if file else page), link


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_every_documented_command_and_setting_exists(page: Path) -> None:
    text = page.read_text(encoding="utf-8")
    for name, below in COMMAND.findall(text):
        command = main.get_command(click.Context(main), name)
        assert command, name
        if below and isinstance(command, click.Group):
            assert below in command.list_commands(click.Context(command)), f"{name} {below}"
    assert [name for name in SETTING.findall(text) if name not in known()] == []


@pytest.mark.parametrize("language", PRESSED)
@pytest.mark.parametrize("whom", ["volunteers", "organisers", "coordinators", "settings", "plans"])
def test_every_label_that_a_guide_quotes_is_in_the_interface(whom: str, language: str) -> None:
    said = {label[language == "md"] for label in list_labels()}
    tabs = [tab for section in MENU for tab in section.tabs]
    entries = [*MENU, *tabs, *(page for tab in tabs for page in tab.pages)]
    said |= {label["en" if language == "md" else "zh"] for label in CHOICE_LABELS.values()}
    said |= {entry.en if language == "md" else entry.zh for entry in entries}
    told = (ROOT / f"docs/guide/{whom}.{language}").read_text(encoding="utf-8")
    assert set(PRESSED[language].findall(told)) - said == set()


def test_both_languages_give_each_feature_the_same_status() -> None:
    english, chinese = (
        ROW.findall((ROOT / name).read_text(encoding="utf-8"))
        for name in ("docs/guide/features.md", "docs/guide/features.zh.md")
    )
    assert [int(number) for number, _ in english] == list(range(1, 21))
    assert [(number, STATES[state]) for number, state in english] == chinese


def test_the_drawings_are_up_to_date() -> None:
    for path, text in drawings().items():
        assert path.read_text(encoding="utf-8") == text, "run: python -m deploy.pictures"


def test_every_picture_is_used_by_a_page() -> None:
    told = "".join(page.read_text(encoding="utf-8") for page in PAGES)
    assert [path.name for path in PICTURES.rglob("*.*") if path.name not in told] == []
