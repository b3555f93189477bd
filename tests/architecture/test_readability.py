"""Rules of readable code that ruff cannot check. CONTRIBUTING.md lists them."""

import ast

import pytest

from tests.architecture.sources import files, name_of, tree_of


def advice_for(node: ast.AST) -> str | None:
    """Return how to unpack a node that holds several steps, or None if it holds one."""
    match node:
        case ast.Assign(targets=[ast.Tuple()], value=ast.Tuple()):
            return "write one assignment a line"
        case ast.IfExp(body=ast.IfExp()) | ast.IfExp(orelse=ast.IfExp()):
            return "write an if statement for each case"
        case ast.For(iter=ast.IfExp()) | ast.comprehension(iter=ast.IfExp()):
            return "decide before the loop"
    return None


def list_packed_steps(tree: ast.AST) -> list[str]:
    kinds = {ast.Assign, ast.IfExp, ast.For, ast.comprehension}
    candidates = [node for node in ast.walk(tree) if type(node) in kinds]
    return [f"{advice}: {ast.unparse(node)}" for node in candidates if (advice := advice_for(node))]


def test_no_line_of_the_source_packs_several_steps() -> None:
    packed = [
        f"{name_of(path)}: {finding}"
        for path in files("services", "shared", "deploy")
        for finding in list_packed_steps(tree_of(path))
    ]
    assert packed == []


@pytest.mark.parametrize(
    ("source", "count"),
    [
        ("store, now = context.store, context.clock()", 1),
        ("sign = 1 if number > 0 else -1 if number else 0", 1),
        ("for layout in () if tables else layouts: pass", 1),
        ("[row for row in (rows if is_open else ())]", 1),
        ("hours, minutes = divmod(total, 60)", 0),
        ("label = zh if is_chinese else en", 0),
    ],
)
def test_packed_steps_are_recognised(source: str, count: int) -> None:
    assert len(list_packed_steps(ast.parse(source))) == count
