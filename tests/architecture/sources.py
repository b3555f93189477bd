"""Our own Python files, read as text and as syntax."""

import ast
import sys
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SERVICES = tuple(
    sorted(path.name for path in (ROOT / "services").iterdir() if (path / "__init__.py").exists())
)


def files(*folders: str) -> list[Path]:
    """All Python files below these folders of the repository."""
    return sorted(path for folder in folders for path in (ROOT / folder).rglob("*.py"))


def in_layer(layer: str, service: str | None = None) -> list[Path]:
    """The files of one layer, in one service or in all."""
    found = []
    for path in files("services"):
        parts = path.relative_to(ROOT / "services").parts
        if (
            len(parts) > 1
            and parts[1].removesuffix(".py") == layer
            and parts[0] == (service or parts[0])
        ):
            found.append(path)
    return found


def name_of(path: Path) -> str:
    return path.relative_to(ROOT).as_posix()


@cache
def tree_of(path: Path) -> ast.Module:
    return ast.parse(path.read_text(encoding="utf-8"))


def imports_of(path: Path) -> set[str]:
    """The modules a file imports, with their whole names."""
    found: set[str] = set()
    for node in ast.walk(tree_of(path)):
        if isinstance(node, ast.Import):
            found |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            assert node.level == 0, f"{name_of(path)}: imports are absolute here"
            found.add(node.module or "")
    return found


def is_standard(module: str) -> bool:
    return module.split(".")[0] in sys.stdlib_module_names
