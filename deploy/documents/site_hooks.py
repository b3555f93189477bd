"""MkDocs hooks that build the manual's site from pages written for a git host.

Pages keep their repository paths, so a link means the same in both places, and MkDocs checks it. A
linked file outside ``docs/`` is published too. The navigation follows the lists in each section's
README, in the language of the page: ``name.zh.md`` is the translation of ``name.md``.

The list of events is generated here. A link such as ``[events](asyncapi.json)`` opens the AsyncAPI
document on a git host, and that list on the site.
"""

import posixpath
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import jieba
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files, InclusionLevel
from mkdocs.structure.nav import Navigation
from mkdocs.structure.pages import Page

ROOT = Path(__file__).resolve().parents[2]
HOME = {"en": "docs/README.md", "zh": "docs/README.zh.md"}
LANGUAGE_NAMES = {"en": "English", "zh": "中文"}
_EVENTS_PAGE = posixpath.join("docs", "api", "events.md")  # on the site only

# Captures "a.md" in "[text](a.md#part)". A URL has a colon, and does not match.
_LINK = re.compile(r"\]\(([^)\s#:]+)[)#]")
# Captures the title and the path in "- [Title](page.md)".
_ENTRY = re.compile(r"- \[([^\]]+)\]\(([^)]+\.md)\)")
# Captures "[events](../api/" in "[events](../api/asyncapi.json)". The text must start with "event".
_EVENTS_LINK = re.compile(r"(\[(?:[Ee]vent|事件)[^\]]*\]\([\w./]*)asyncapi\.json")
# Matches a page's own language switch: "**English** · [中文](page.zh.md)".
_LANGUAGE_LINE = re.compile(r"^(?:[*\[]+(?:English|中文)(?:\*\*|\]\(\S+\))(?: · )?)+$", re.M)
# Captures the terms at the start of a table row, which "、" separates.
_GLOSSARY_TERMS = re.compile(r"^\| \[?([\w、]+)", re.M)
_LIST_ITEM = re.compile(r"(?:-|\d+\.) ")
# Finds "for(let j=i+1;j<" in the theme's minified search script; on_post_build makes it "<=".
_WORD_END_LOOP = re.compile(r"(new Uint16Array.{30,60}?for\(let (\w+)=\w+\+1;\2)<(?!=)")

# MkDocs' ``nav``: each item is a path, {title: path} or {title: [items]}.
NavItems = list[dict[str, Any] | str]


class SourceListing(File):  # type: ignore[misc]
    """A source file that the manual links to, shown as a page of code."""

    def is_documentation_page(self) -> bool:
        return True


def on_config(config: MkDocsConfig) -> None:
    config.nav = [item for home in HOME.values() for item in _navigation(home)]
    # The search would otherwise split terms such as 时间币 into everyday words.
    for terms in _GLOSSARY_TERMS.findall(_read("docs/guide/glossary.zh.md")):
        for term in terms.split("、"):
            jieba.add_word(term)


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Address the manual's files by their repository paths, and add the files they link to."""
    # Files from outside docs/, such as the theme's, are kept as they are.
    published = {file.src_uri: file for file in files if file.src_dir != config.docs_dir}
    pending = [f"docs/{file.src_uri}" for file in files if file.src_dir == config.docs_dir]
    while pending:
        path = pending.pop()
        # MkDocs reports a link to a missing file.
        if path not in published and (ROOT / path).is_file():
            published[path] = _site_file(path, config)
            if path.endswith(".md"):
                pending += (_resolve(path, link) for link in _LINK.findall(_read(path)))
    published[_EVENTS_PAGE] = _events_file(config)
    return Files(published.values())


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    if isinstance(page.file, SourceListing):
        path = page.file.src_uri
        page.meta.update(title=path, search={"exclude": True}, hide=["navigation", "toc"])
        return f"# `{path}`\n\n``````{Path(path).suffix[1:] or 'text'}\n{markdown}\n``````\n"
    # The site's header has the language switch.
    return "\n".join(_loosen_lists(_LANGUAGE_LINE.sub("", _link_events(markdown))))


def on_page_context(
    context: dict[str, Any], page: Page, config: MkDocsConfig, nav: Navigation
) -> None:
    """Show the navigation and the theme's labels in the page's language."""
    path = page.file.src_uri
    language = _language(path)
    # on_config lists the English sections, then the Chinese ones. The two home pages must
    # therefore list the same number of sections.
    half = len(nav.items) // 2
    items = nav.items[:half] if language == "en" else nav.items[half:]
    context["nav"] = Navigation(items, nav.pages)
    config.theme["language"] = language
    config.extra["homepage"] = items[0].url
    urls = {other.file.src_uri: other.url for other in nav.pages}
    config.extra["alternate"] = [
        {"name": name, "lang": code, "link": urls.get(_translation(path, code), urls[HOME[code]])}
        for code, name in LANGUAGE_NAMES.items()
    ]


def on_post_page(output: str, **_: object) -> str:
    """Remove the links that make the theme look for a separate site in each language."""
    return re.sub(r'<link rel="alternate"[^>]*>', "", output)


def on_post_build(config: MkDocsConfig) -> None:
    """Fix the theme's splitting of Chinese queries, which never matches their last character."""
    (worker,) = Path(config.site_dir).glob("assets/javascripts/workers/search.*.min.js")
    script, count = _WORD_END_LOOP.subn(r"\1<=", worker.read_text(encoding="utf-8"))
    if count != 1:
        raise PluginError("The theme's search has changed: check whether a search for 补录 works.")
    worker.write_text(script, encoding="utf-8")


def _site_file(path: str, config: MkDocsConfig) -> File:
    """Give a repository file its path on the site.

    "docs/guide/README.md" becomes "guide/index.html". A file outside the manual goes under
    "source/" and loses leading dots: "deploy/.env.example" becomes
    "source/deploy/env.example.html".
    """
    in_manual = path.startswith("docs/")
    is_listing = not in_manual and not path.endswith(".md")
    file = (SourceListing if is_listing else File)(path, str(ROOT), config.site_dir, False)
    file.inclusion = InclusionLevel.INCLUDED if in_manual else InclusionLevel.NOT_IN_NAV
    if not in_manual:
        file.name = Path(path).name
        file.dest_uri = f"source/{path.removesuffix('.md').replace('/.', '/').lstrip('.')}.html"
    elif path.endswith(".md"):
        file.name = "index" if Path(path).name.startswith("README.") else Path(path).stem
        file.dest_uri = path[len("docs/") : -len(".md")].replace("README", "index") + ".html"
    else:
        file.dest_uri = path.removeprefix("docs/")
    return file


def _events_file(config: MkDocsConfig) -> File:
    """Generate the list of events with the product's Python, which can import the contracts."""
    command = [str(ROOT / ".venv/bin/python"), "-X", "utf8", "-m", "deploy.documents.events_page"]
    file = _site_file(_EVENTS_PAGE, config)
    file.content_string = subprocess.check_output(command, cwd=ROOT, encoding="utf-8")
    return file


def _link_events(markdown: str) -> str:
    return _EVENTS_LINK.sub(r"\1events.md", markdown)


def _navigation(home: str) -> NavItems:
    """Return the home page and the sections that it lists."""
    sections = filter(None, map(_ENTRY.match, _read(home).splitlines()))
    return [
        {"首页" if _language(home) == "zh" else "Home": home},
        *({entry[1]: _section(_resolve(home, entry[2]))} for entry in sections),
    ]


def _section(index: str) -> NavItems:
    """Return an index page and the pages in its language that it lists, under its headings."""
    items: NavItems = [index]
    group = items
    for line in _link_events(_read(index)).splitlines():
        if line.startswith("## "):
            group = []
            items.append({line.removeprefix("## "): group})
        elif (entry := _ENTRY.match(line)) and _language(entry[2]) == _language(index):
            group.append({entry[1]: _resolve(index, entry[2])})
    # Drop the headings under which no page is listed.
    return [item for item in items if isinstance(item, str) or all(item.values())]


def _loosen_lists(markdown: str) -> Iterator[str]:
    """Yield the lines with the blank lines and indents that Python-Markdown's lists need.

    It needs a blank line before a list, and four spaces before an item's further lines. Under "- ",
    those have two spaces and get two more. ``extra_indent`` is empty outside a list.
    """
    in_code = False
    extra_indent = ""
    previous = ""
    for line in markdown.splitlines():
        if not in_code and (marker := _LIST_ITEM.match(line)):
            if previous and (not extra_indent or previous.startswith(" ")):
                yield ""
            extra_indent = " " * max(1, 4 - len(marker[0]))
        elif line and not line.startswith(" ") and not previous:
            extra_indent = ""
        in_code ^= line.lstrip().startswith("```")
        previous = line
        yield extra_indent + line if line.startswith(" ") else line


def _language(path: str) -> str:
    return "zh" if path.endswith(".zh.md") else "en"


def _translation(path: str, language: str) -> str:
    return re.sub(r"(\.zh)?\.md$", ".zh.md" if language == "zh" else ".md", path)


def _resolve(page: str, link: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), link))


def _read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")
