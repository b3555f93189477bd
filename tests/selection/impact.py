"""Follow changed Python code to the functions whose behaviour it can alter.

A changed function body affects only that function. A changed constant, class or signature affects
the functions that name it, and the top-level values made from it, in every module that imports it.
"""

import re
from collections import defaultdict
from collections.abc import Mapping
from functools import cached_property

from tests.selection import uses
from tests.selection.outline import ANY, Outline, Reference

_IMPORT = re.compile(rb"^\s*(?:from|import) ([\w.]+)", re.MULTILINE)


class Sources:
    """The present Python files by path, parsed when needed."""

    def __init__(self, contents: Mapping[str, bytes]) -> None:
        self.contents = contents
        self.paths = {uses.module_of(path): path for path in contents}
        self._outlines: dict[str, Outline] = {}

    def outline(self, path: str) -> Outline:
        if path not in self._outlines:
            self._outlines[path] = Outline(self.contents.get(path, b""))
        return self._outlines[path]

    def find_importers(self, module: str) -> dict[str, list[tuple[str, str | None]]]:
        """Return each importer's (local name, imported name). None stands for the module itself."""
        package, _, leaf = module.rpartition(".")
        of_package = (p for p in self._mentions[package] if leaf.encode() in self.contents[p])
        importers = defaultdict(list)
        for path in {*self._mentions[module], *of_package}:
            for local, source, name in self.outline(path).imports:
                if source == module or (source, name) == (package, leaf):
                    importers[path].append((local, name if source == module else None))
        return importers

    def list_imported(self, path: str) -> set[str]:
        """Return the file and those that it imports, directly or not."""
        paths = [path]
        for importer in paths:  # grows while it is read
            for _, source, name in self.outline(importer).imports:
                parts = f"{source}.{name}".split(".")
                modules = (".".join(parts[: end + 1]) for end in range(len(parts)))
                paths += {self.paths[name] for name in modules if name in self.paths} - {*paths}
        return set(paths)

    @cached_property
    def _mentions(self) -> defaultdict[str, set[str]]:
        mentions = defaultdict(set)
        for path, content in self.contents.items():
            for module in _IMPORT.findall(content):
                mentions[module.decode()].add(path)
        return mentions


class Impact:
    """The affected ``uses``, and the ``modules`` that have any affected code.

    ``unprobed`` modules have no record of calls, so their functions are followed by name.
    """

    def __init__(self, sources: Sources, unprobed: set[str]) -> None:
        self.uses: set[str] = set()
        self.modules: set[str] = set()
        self._sources, self._unprobed = sources, unprobed
        self._names: defaultdict[str, set[str]] = defaultdict(set)
        self._pending: list[tuple[str, set[str]]] = []

    def add_edit(self, path: str, before: bytes) -> None:
        """Add the differences between a file's earlier and present code."""
        old, new = Outline(before), self._sources.outline(path)
        for name in {*old.functions, *new.functions}:
            if old.functions.get(name) != new.functions.get(name):
                self.add_function(path, name)
        names = {local for local, _, _ in old.imports ^ new.imports}
        for own, other in ((old, new), (new, old)):
            kept = {piece.code for piece in other.statements}
            names.update(*(piece.defines for piece in own.statements if piece.code not in kept))
        if not names and old.statements != new.statements:  # reordered
            names = {ANY}
        self.add_names(path, names)

    def add_function(self, path: str, name: str) -> None:
        self.uses.add(uses.call(path, name))
        self.modules.add(path)
        if path in self._unprobed:
            self.add_names(path, {name.partition(".")[0]})
        elif piece := self._sources.outline(path).functions.get(name):
            self.add_names(path, piece.defines)

    def add_names(self, path: str, names: set[str]) -> None:
        """Add global names whose values may differ; ``ANY`` for the whole module."""
        if new := names - self._names[path]:
            self._names[path] |= new
            self._pending.append((path, new))

    def spread(self) -> None:
        """Follow the added names to everything that refers to them."""
        while self._pending:
            path, names = self._pending.pop()
            module = uses.module_of(path)
            self.uses.add(uses.lookup(module))
            self.modules.add(path)
            self._add_referrers(path, {(name, ANY) for name in names})
            for importer, imports in self._sources.find_importers(module).items():
                for local, name in imports:
                    if name is None:
                        self._add_referrers(importer, {(local, part) for part in names})
                    elif name in names or name == ANY or ANY in names:
                        self.add_names(importer, {local})

    def _add_referrers(self, path: str, changed: set[Reference]) -> None:
        outline, is_whole = self._sources.outline(path), (ANY, ANY) in changed
        for name, piece in outline.functions.items():
            if is_whole or piece.refers_to(changed):
                self.add_function(path, name)
        for piece in outline.statements:
            if piece.refers_to(changed):
                self.add_names(path, piece.defines)
