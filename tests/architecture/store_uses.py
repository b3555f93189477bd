"""Find the features that use a repository of a feature that they may not import.

Every feature receives its service's whole ``Store``, so such a use needs no import, and
import-linter cannot see it. The Store is recognised by its name: ``store`` or ``_store``, alone or
as an attribute, as in ``context.store.duties``.
"""

import ast
from collections.abc import Iterator, Mapping

from tests.architecture.groups import read_feature_ranks, without_group
from tests.architecture.sources import ROOT, files, name_in_service, tree_of

STORE_NAMES = ("store", "_store")


def find_owners(store_module: ast.Module, ranks: Mapping[str, int]) -> dict[str, str]:
    """Return the feature that owns each attribute and method of the ``Store``.

    ``self.duties = Duties(database)`` belongs to the feature that ``Duties`` is imported from, or
    to none if that is shared code. Any other member belongs to the highest feature that it uses.
    """
    imported = dict(_list_imported_features(store_module))
    owners: dict[str, str] = {}
    for member, definition in _list_members(store_module):
        features = set()
        is_instance = isinstance(definition, ast.Call)
        for node in ast.walk(definition.func if is_instance else definition):
            if isinstance(node, ast.Name) and node.id in imported:
                features.add(imported[node.id])
            elif _is_attribute_of(node, ("self",)) and node.attr in owners:
                features.add(owners[node.attr])
        if features:
            owners[member] = max(sorted(features), key=ranks.__getitem__)
    return owners


def _list_imported_features(module: ast.Module) -> Iterator[tuple[str, str]]:
    """Yield each name that is imported from a feature, with that feature."""
    for statement in module.body:
        if isinstance(statement, ast.ImportFrom) and statement.module.startswith("services."):
            for alias in statement.names:
                feature = without_group(f"{statement.module}.{alias.name}".split("."))[2]
                if feature not in ("store", "settings"):
                    yield alias.asname or alias.name, feature


def _list_members(module: ast.Module) -> Iterator[tuple[str, ast.AST]]:
    """Yield the Store's attributes and then its methods, each with the code that defines it."""
    classes = {node.name: node for node in module.body if isinstance(node, ast.ClassDef)}
    methods = {
        node.name: node for node in classes["Store"].body if isinstance(node, ast.FunctionDef)
    }
    for statement in ast.walk(methods.pop("__init__")):
        if isinstance(statement, ast.Assign | ast.AnnAssign):
            for node in ast.walk(statement):
                if _is_attribute_of(node, ("self",)) and isinstance(node.ctx, ast.Store):
                    yield node.attr, statement.value
    yield from methods.items()


def _is_attribute_of(node: ast.AST, names: tuple[str, ...]) -> bool:
    """Return whether the node is ``name.attribute`` or ``anything.name.attribute``."""
    if not isinstance(node, ast.Attribute):
        return False
    if isinstance(node.value, ast.Name):
        return node.value.id in names
    return isinstance(node.value, ast.Attribute) and node.value.attr in names


def list_store_attributes(module: ast.Module) -> set[str]:
    """Return the attributes of the Store that a module uses."""
    return {node.attr for node in ast.walk(module) if _is_attribute_of(node, STORE_NAMES)}


def list_other_store_names(module: ast.Module) -> set[str]:
    """Return the names outside ``STORE_NAMES`` that a module declares or assigns as the Store."""
    names = set()
    for node in ast.walk(module):
        if isinstance(node, ast.arg) and _last_name(node.annotation) == "Store":
            names.add(node.arg)
        elif isinstance(node, ast.AnnAssign) and _last_name(node.annotation) == "Store":
            names.add(_last_name(node.target))
        elif isinstance(node, ast.Assign):
            for target, value in _pair_targets(node.targets[0], node.value):
                if _last_name(value) in STORE_NAMES:
                    names.add(_last_name(target))
    return names - set(STORE_NAMES)


def _pair_targets(target: ast.expr, value: ast.expr) -> list[tuple[ast.expr, ast.expr]]:
    if isinstance(target, ast.Tuple) and isinstance(value, ast.Tuple):
        return list(zip(target.elts, value.elts, strict=False))
    return [(target, value)]


def _last_name(node: ast.expr | None) -> str:
    """Return "store" for both ``store`` and ``context.store``, and "" for other expressions."""
    if isinstance(node, ast.Attribute):
        return node.attr
    return node.id if isinstance(node, ast.Name) else ""


class StoreUses:
    """The result of reading one service's features.

    ``upward`` has a line for each use against the order, such as "activities.closing uses
    store.duties of duties". ``aliases`` has a line for each unrecognised name of the Store.
    """

    def __init__(self, service: str) -> None:
        self.upward: set[str] = set()
        self.aliases: set[str] = set()
        folder = ROOT / "services" / service
        ranks = read_feature_ranks(service)
        owners = find_owners(tree_of(folder / "store/__init__.py"), ranks)
        for path in files(f"services/{service}"):
            feature, *inside = name_in_service(path).split("/")
            # The roots of the service and its groups assemble the features.
            if not inside or feature == "store":
                continue
            source = path.read_text(encoding="utf-8")
            if "store" not in source.lower():  # parsing is most of the time of this check
                continue
            module = ast.parse(source)
            self.aliases |= {f"{path}: {name}" for name in list_other_store_names(module)}
            for attribute in list_store_attributes(module) & owners.keys():
                owner = owners[attribute]
                if owner != feature and ranks[owner] >= ranks[feature]:
                    self.upward.add(f"{service}.{feature} uses store.{attribute} of {owner}")
