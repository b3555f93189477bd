"""Read the project's Python files as text and as syntax trees."""

import ast
import sys
from functools import cache
from pathlib import Path

from tests.architecture.groups import without_group

ROOT = Path(__file__).resolve().parents[2]
SERVICES = tuple(
    sorted(path.name for path in (ROOT / "services").iterdir() if (path / "__init__.py").exists())
)


def find(*patterns: str) -> list[Path]:
    """Return the repository's paths that match. Each pattern must match, or nothing is checked."""
    paths = []
    for pattern in patterns:
        matches = list(ROOT.glob(pattern))
        assert matches, f"no file matches {pattern}"
        paths += matches
    return sorted(paths)


def files(*folders: str) -> list[Path]:
    """Return all Python files below these folders of the repository."""
    return find(*(f"{folder}/**/*.py" for folder in folders))


def static_files(service: str) -> list[Path]:
    """Return the scripts, styles and pictures of a service's features. It may have none."""
    folder = ROOT / "services" / service
    return [path for path in find("services/**/static/*") if path.is_relative_to(folder)]


def in_layer(layer: str, service: str | None = None) -> list[Path]:
    """Return the files of a layer, at a service's root and in its features.

    One service may lack the layer, but not all.
    """
    paths = [
        path
        for path in files("services")
        if layer in without_group(path.relative_to(ROOT).with_suffix("").parts)[2:4]
    ]
    assert paths, f"no file is in the layer {layer}"
    return [path for path in paths if service in (None, path.relative_to(ROOT).parts[1])]


def name_of(path: Path) -> str:
    return path.relative_to(ROOT).as_posix()


def name_in_service(path: Path) -> str:
    """Return a file's path from its feature on, such as "sign_ups/domain/rules.py"."""
    return "/".join(without_group(path.relative_to(ROOT).parts)[2:])


def tree_of(path: Path) -> ast.Module:
    return ast.parse(path.read_text(encoding="utf-8"))


@cache
def import_statements(path: Path) -> list[ast.Import | ast.ImportFrom]:
    """Return a file's imports at any depth. Keeping whole trees would slow later tests."""
    imports, statements = [], list(tree_of(path).body)
    for node in statements:  # grows while it is read
        if isinstance(node, ast.Import | ast.ImportFrom):
            imports.append(node)
        for block in ("body", "orelse", "finalbody", "handlers", "cases"):
            statements += getattr(node, block, ())
    return imports


@cache
def imports_of(path: Path) -> set[str]:
    """Return the full names of the modules that a file imports."""
    modules: set[str] = set()
    for node in import_statements(path):
        if isinstance(node, ast.Import):
            modules |= {alias.name for alias in node.names}
        else:
            assert node.level == 0, f"{name_of(path)}: imports are absolute here"
            for alias in node.names:
                name = f"{node.module}.{alias.name}"
                target = ROOT / name.replace(".", "/")
                is_module = target.is_dir() or target.with_suffix(".py").exists()
                modules.add(name if is_module else node.module or "")
    return modules


def is_standard(module: str) -> bool:
    return module.split(".")[0] in sys.stdlib_module_names
