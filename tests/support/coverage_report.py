"""Print the line and branch coverage of each feature, from coverage.py's JSON report.

python -m tests.support.coverage_report var/coverage/report.json
"""

import json
import sys
from collections import Counter, defaultdict
from pathlib import Path

from rich.console import Console
from rich.table import Column, Table

from tests.architecture.groups import without_group

COUNTS = ("num_statements", "covered_lines", "num_branches", "covered_branches")


def feature_of(file: str) -> str:
    """Return ``services/<service>/<feature>`` or ``shared/<package>``, or a loose file's folder."""
    folders = without_group(Path(file).parent.parts)
    return "/".join(folders[: 3 if folders[0] == "services" else 2])


def percentage(covered: int, total: int) -> str:
    return f"{covered / total:.1%}" if total else "-"


def cells(counts: Counter[str]) -> list[str]:
    lines, covered_lines, branches, covered_branches = (counts[name] for name in COUNTS)
    return [
        *(str(lines), percentage(covered_lines, lines)),
        *(str(branches), percentage(covered_branches, branches)),
    ]


def main(report: Path) -> None:
    features: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for file, measured in json.loads(report.read_text(encoding="utf-8"))["files"].items():
        features[feature_of(file)].update({name: measured["summary"][name] for name in COUNTS})
    headings = ("Lines", "Covered", "Branches", "Covered")
    table = Table("Feature", *(Column(text, justify="right") for text in headings), box=None)
    for feature, counts in sorted(features.items()):
        table.add_row(feature, *cells(counts))
    table.add_row("Total", *cells(sum(features.values(), Counter())), style="bold")
    Console().print(table)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
