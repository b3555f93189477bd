"""Divide a module into pieces that can be compared: functions and top-level statements."""

import ast
from collections import defaultdict
from dataclasses import dataclass, field

from tests.selection.probes import Function, is_cached, list_functions

ANY = "*"
Reference = tuple[str, str]
"""A global name and the attribute read from it, or ``ANY``."""


@dataclass
class Piece:
    """Some code, without the bodies of the functions in it.

    ``defines`` are the global names whose values it makes; ``ANY`` if it may alter others too.
    """

    code: str = ""
    references: set[Reference] = field(default_factory=set)
    defines: set[str] = field(default_factory=set)

    def refers_to(self, changed: set[Reference]) -> bool:
        return any(
            name == other and (part == other_part or ANY in (part, other_part))
            for name, part in self.references
            for other, other_part in changed
        )


class Outline:
    """A module's pieces, and its imports as (local name, module, imported name or ``ANY``).

    Raises SyntaxError or ValueError if the source is not Python.
    """

    def __init__(self, source: bytes) -> None:
        tree = ast.parse(source)
        self.imports = set(_list_imports(tree))
        self.functions: defaultdict[str, Piece] = defaultdict(Piece)
        for name, function in list_functions(tree):  # inner functions come first
            piece = self.functions[name]  # a property and its setter share one
            piece.code += _dump([function])
            piece.references |= _list_references([function])
            if is_cached(function):
                piece.defines.add(name.partition(".")[0])
            function.body = []
        self.statements = [
            Piece(_dump([node]), _list_references([node]), _list_definitions(node))
            for node in tree.body
            if not isinstance(node, ast.Import | ast.ImportFrom)
        ]


def _dump(nodes: list[ast.stmt]) -> str:
    return "".join(map(ast.dump, nodes))


def _list_imports(tree: ast.Module) -> list[tuple[str, str, str]]:
    imports = []
    for node in ast.walk(tree):
        if isinstance(node, ast.ImportFrom):
            imports += [(a.asname or a.name, node.module or "", a.name) for a in node.names]
        elif isinstance(node, ast.Import):
            imports += [(a.asname or a.name.partition(".")[0], a.name, ANY) for a in node.names]
    return imports


def _list_references(nodes: list[ast.stmt]) -> set[Reference]:
    """Return the names that the code reads, apart from those in functions' annotations."""
    references, pending = set(), list[ast.AST](nodes)
    for node in pending:  # grows while it is read
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
            references.add((node.value.id, node.attr))
        elif isinstance(node, ast.Name):
            references.add((node.id, ANY))
        elif not isinstance(node, ast.arg):
            returns = getattr(node, "returns", None)
            pending += (child for child in ast.iter_child_nodes(node) if child is not returns)
    return references


def _list_definitions(node: ast.stmt) -> set[str]:
    if isinstance(node, Function | ast.ClassDef):
        # A decorator such as ``routes.get(…)`` registers the definition with another object.
        decorators = (getattr(call, "func", call) for call in node.decorator_list)
        owners = (call.value for call in decorators if isinstance(call, ast.Attribute))
        return {node.name, *(owner.id for owner in owners if isinstance(owner, ast.Name))}
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
        return {"__doc__"}
    targets = getattr(node, "targets", [getattr(node, "target", None)])
    if isinstance(node, ast.Assign | ast.AnnAssign):
        return {getattr(target, "id", ANY) for target in targets}
    return {ANY}
