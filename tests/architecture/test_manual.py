"""The manual's guide is in both languages, and the manual and the code name each other's files."""

import re
from pathlib import Path

from tests.architecture.sources import ROOT, files, find

DOCS = ROOT / "docs"
HEADING_LEVEL = re.compile(r"^(#{2,}) ", re.MULTILINE)
MANUAL_PATH = re.compile(r"(?<![\w/-])docs/[\w/.-]+\.(?:md|json)\b")
SOURCE_PATH = re.compile(r"`((?:services|shared|deploy|tests)/[\w/.-]*)[`:]")


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def test_every_guide_page_has_a_translation_with_the_same_sections() -> None:
    outlines = {page.name: HEADING_LEVEL.findall(read(page)) for page in find("docs/guide/**/*.md")}
    english = {name: levels for name, levels in outlines.items() if not name.endswith(".zh.md")}
    chinese = {name.replace(".zh", ""): outlines[name] for name in outlines.keys() - english.keys()}
    assert english
    assert chinese == english


def test_every_guide_page_links_to_its_translation() -> None:
    chinese = find("docs/guide/*.zh.md")
    pairs = [(page.with_name(page.name.replace(".zh", "")), page) for page in chinese]
    assert [
        page.name
        for pair in pairs
        for page, other in (pair, reversed(pair))
        if f"]({other.name})" not in read(page)
    ] == []


def test_the_pages_that_code_and_messages_refer_to_exist() -> None:
    sources = [
        *files("services", "shared", "deploy", "tests"),
        *(
            path
            for kind in ("sh", "yml", "yaml", "conf")
            for path in ROOT.glob(f"deploy/**/*.{kind}")
        ),
        *(ROOT / name for name in (".env.example", "docker-compose.yml", "Makefile")),
    ]
    assert [
        f"{source.relative_to(ROOT)}: {page}"
        for source in sources
        for page in MANUAL_PATH.findall(read(source))
        if not (ROOT / page).exists()
    ] == []


def test_the_source_files_that_pages_name_exist() -> None:
    assert [
        f"{page.relative_to(ROOT)}: {path}"
        for page in find("docs/**/*.md", "*.md")
        for path in SOURCE_PATH.findall(read(page))
        if not (ROOT / path).exists()
    ] == []
