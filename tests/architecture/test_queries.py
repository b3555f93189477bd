"""Pages, API routes and views leave database queries to the store and the cases."""

import re
from pathlib import Path

SERVICES = Path(__file__).parents[2] / "services"
OPERATOR = re.compile(r'"\$[a-zA-Z]+"')
CASE_FILTER = re.compile(r"\.(find|find_one|iterate|count)\(\s*\{|where=\{")


def test_pages_routes_and_views_write_no_database_filters():
    modules = [
        path
        for layer in ("pages", "api", "views")
        for pattern in (f"*/*/{layer}.py", f"*/*/{layer}/**/*.py")
        for path in SERVICES.glob(pattern)
    ]
    assert modules
    offenders = [
        str(path.relative_to(SERVICES))
        for path in modules
        if OPERATOR.search(source := path.read_text(encoding="utf-8")) or CASE_FILTER.search(source)
    ]
    assert offenders == []
