"""The product uses only the current, authorising interface of shared/cases."""

import ast

from tests.architecture.sources import files, name_of, tree_of

EARLIER_NAMES = {"HERSELF", "Case", "Field", "Kind", "Step", "change", "file", "take"}
BANNED = {
    "shared.cases": EARLIER_NAMES,
    "shared.cases.compat": EARLIER_NAMES,
    "shared.storage.rows": {"Rows"},
}
# Rewards and reservations are not cases; certificates and course passes use the records in bulk.
ROWS_SUBCLASSES = {f"services/hours/store/rewards/{name}.py" for name in ("records", "shop")}


def test_only_the_compatibility_layer_uses_the_earlier_names():
    users = {
        name_of(path)
        for package in ("shared", "services", "deploy")
        for path in files(package)
        for node in ast.walk(tree_of(path))
        if isinstance(node, ast.ImportFrom)
        and BANNED.get(node.module, set()) & {alias.name for alias in node.names}
    }
    assert users - ROWS_SUBCLASSES == {"shared/cases/__init__.py", "shared/cases/compat.py"}
