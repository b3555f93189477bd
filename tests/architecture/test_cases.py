"""The product uses only the current, authorising interface of shared/cases.

EARLIER_NAMES and ``Rows`` are the interface of earlier releases, kept for outside code. BANNED maps
a module to the names that the product must not import from it.
"""

import ast

from tests.architecture.sources import files, import_statements, name_of

EARLIER_NAMES = {"HERSELF", "Case", "Field", "Kind", "Step", "change", "file", "take"}
BANNED = {
    "shared.cases": EARLIER_NAMES,
    "shared.cases.compat": EARLIER_NAMES,
    "shared.storage.rows": {"Rows"},
}


def test_only_the_compatibility_layer_uses_the_earlier_names():
    users = {
        name_of(path)
        for package in ("shared", "services", "deploy")
        for path in files(package)
        for node in import_statements(path)
        if isinstance(node, ast.ImportFrom)
        and BANNED.get(node.module, set()) & {alias.name for alias in node.names}
    }
    assert users == {"shared/cases/__init__.py", "shared/cases/compat.py"}
