"""Check that the law and ASVS pages are complete and cite code and tests that exist.

python -m deploy.documents.evidence    prints each problem and exits with 1 if there are any
"""

import ast
import re
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
LAW = "docs/develop/law.md"
SECURITY = "docs/operate/asvs.md"

_TEST = re.compile(r"`(?:tests/)?([\w/]+\.py)::(\w+)`")
_PATH = re.compile(r"`([\w/.]+)`")
# Captures the article, code and tests of "| 685, 7 | requirement | `code` | `tests` |". The
# lookahead skips the table's heading and its rule.
_LAW_ROW = re.compile(r"^\| (?!article |--- )([^|]+) \|[^|]*\| ([^|]+) \| ([^|]+) \|$", re.M)
# Captures the first and last cell of "| 6.2.1–5, 6.2.8 | passwords | `tests` |".
_SECURITY_ROW = re.compile(r"^\| (\d[^|]*) \| [^|]+ \| ([^|]+) \|$", re.M)
# Matches a requirement or a range of them: "6.2.1", "6.2.1–4" or "10.1.1–10.7.3".
_RANGE = re.compile(r"(\d+)\.(\d+)\.(\d+)(?:–(?:(\d+)\.\d+\.)?(\d+))?")

# The articles of the Regulations (order 685) and the Measures (order 67) that the product meets.
_ARTICLES = {
    *(f"685, {article}" for article in (7, 12, 14, 15, 16, 17, 19, 20, 22)),
    *(f"67, {article}" for article in range(4, 20)),
}
# The number of level 1 and 2 requirements in each section of ASVS 5.0.0; they come first in it.
# OAuth (10) and WebRTC (17) are assessed by whole ranges.
# The key is the chapter: 9: (3, 4) stands for 9.1.1 to 9.1.3 and 9.2.1 to 9.2.4.
_SECTIONS = {
    1: (2, 9, 11, 3, 2), 2: (3, 3, 4, 1), 3: (0, 2, 4, 6, 5, 0, 2), 4: (3, 1, 2, 4),
    5: (1, 3, 2, 3),
    6: (3, 12, 4, 4, 5, 3, 0, 4), 7: (3, 4, 2, 5, 2, 2), 8: (2, 3, 1, 1), 9: (3, 4),
    11: (2, 3, 3, 4, 1, 1), 12: (3, 2, 4), 13: (1, 5, 2, 5), 14: (2, 4, 3), 15: (3, 3, 7),
    16: (1, 5, 4, 3, 3),
}  # fmt: skip
_REQUIREMENTS = [
    f"{chapter}.{section}.{number}"
    for chapter, sections in _SECTIONS.items()
    for section, count in enumerate(sections, 1)
    for number in range(1, count + 1)
]


def law_problems(page: str) -> Iterator[str]:
    """Yield the law page's problems. Each article needs a row that cites its code and a test."""
    rows = _LAW_ROW.findall(page)
    for article, code_cell, tests in rows:
        for path in _PATH.findall(code_cell):
            if not (ROOT / "services" / path).exists():
                yield f"{article}: services/{path} does not exist"
        yield from _test_problems(article, tests)
    listed = {article.strip() for article, *_ in rows if article.startswith(("685, ", "67, "))}
    yield from _differences(listed, _ARTICLES)


def security_problems(page: str) -> Iterator[str]:
    """Yield the problems. Each requirement needs one row, which cites a test or says why not."""
    listed: list[str] = []
    for requirements, evidence in _SECURITY_ROW.findall(page):
        excused = evidence.startswith(("not applicable", "not yet, because "))
        yield from _test_problems(requirements, evidence, required=not excused)
        for chapter, section, first, last_chapter, last in _RANGE.findall(requirements):
            # A range written in full, such as 10.1.1–10.7.3, is for the chapters that _SECTIONS
            # leaves out, so it lists nothing.
            if not last_chapter:
                numbers = range(int(first), int(last or first) + 1)
                listed += (f"{chapter}.{section}.{number}" for number in numbers)
    yield from _differences(listed, _REQUIREMENTS)


def _test_problems(row: str, cell: str, *, required: bool = True) -> Iterator[str]:
    cited = _TEST.findall(cell)
    if required and not cited:
        yield f"{row}: cites no test"
    for file, name in cited:
        if name not in _function_names(ROOT / "tests" / file):
            yield f"{row}: tests/{file}::{name} does not exist"


@cache
def _function_names(path: Path) -> set[str]:
    if not path.exists():
        return set()
    nodes = ast.walk(ast.parse(path.read_text(encoding="utf-8")))
    return {node.name for node in nodes if isinstance(node, ast.FunctionDef)}


def _differences(listed: Iterable[str], expected: Iterable[str]) -> Iterator[str]:
    actual = Counter(listed)
    wanted = Counter(expected)
    yield from (f"{item}: has no row" for item in sorted(wanted - actual))
    yield from (f"{item}: is unknown or listed twice" for item in sorted(actual - wanted))


def main() -> int:
    """Print the problems and return the exit code."""
    problems = [
        f"{page}: {problem}"
        for page, check in ((LAW, law_problems), (SECURITY, security_problems))
        for problem in check((ROOT / page).read_text(encoding="utf-8"))
    ]
    print("\n".join(problems) or f"{LAW} and {SECURITY} cite code and tests that exist.")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
