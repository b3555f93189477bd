"""Import the project's modules with a probe at the start of each function.

A probe adds the function's name to a set, which costs about 30 ns. A trace function, as coverage.py
and pytest-testmon use on Python 3.11, slows every line, so that plain runs could not record.
"""

import ast
import builtins
import marshal
import os
import sys
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from importlib.abc import MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import cache_from_source, source_hash
from pathlib import Path
from types import CodeType, ModuleType

from tests.selection import uses
from tests.selection.uses import ROOT

Function = ast.FunctionDef | ast.AsyncFunctionDef
# Decorators and functions that answer later calls without running the code again.
_CACHES = {"cache", "lru_cache"}
_REMEMBERING = {uses.call("tests/databases.py", "build_once")}
_BLOCKS = ("body", "orelse", "finalbody", "handlers", "cases")
_NOTE, _SCOPE = "__note_use__", "__use_scope__"
_VERSION = Path(__file__).read_bytes() + Path(uses.__file__).read_bytes()


class UseLog:
    """The uses of each scope. ``note(use)`` counts for the scopes that are open, in any thread."""

    def __init__(self) -> None:
        self.scopes: defaultdict[str, set[str]] = defaultdict(set)
        self._pending: set[str] = set()
        self._open: list[str] = []
        self.note = self._pending.add

    @contextmanager
    def scope(self, name: str) -> Iterator[None]:
        self.flush()
        self._open.append(name)
        try:
            yield
        finally:
            self.flush()
            self._open.remove(name)

    def flush(self) -> None:
        """Assign the pending uses. Of nested imports, only the innermost receives them."""
        pending = self._pending.copy()
        self._pending -= pending
        names = self._open.copy()
        outer_imports = [name for name in names if name.startswith(uses.loading(""))][:-1]
        for name in names or [uses.SESSION]:
            if name not in outer_imports:
                self.scopes[name] |= pending


def list_functions(parent: ast.AST, prefix: str = "") -> Iterator[tuple[str, Function]]:
    """Yield the functions at any depth, with names such as ``Store.find`` or ``routes.show``."""
    for block in _BLOCKS:
        for node in getattr(parent, block, ()):
            is_named = isinstance(node, Function | ast.ClassDef)
            yield from list_functions(node, f"{prefix}{node.name}." if is_named else prefix)
            if isinstance(node, Function):
                yield prefix + node.name, node


def is_cached(function: Function) -> bool:
    decorators = (getattr(node, "func", node) for node in function.decorator_list)
    return any(getattr(node, "id", getattr(node, "attr", "")) in _CACHES for node in decorators)


def add_probes(tree: ast.Module, path: str) -> ast.Module:
    """Insert the probes, leaving docstrings and line numbers as they are."""
    for name, function in list_functions(tree):
        use, start = uses.call(path, name), 0 if ast.get_docstring(function, False) is None else 1
        line = function.body[0].lineno
        place = {"lineno": line, "end_lineno": line, "col_offset": 0, "end_col_offset": 0}
        note, scope = (
            ast.Call(ast.Name(hook, ast.Load(), **place), [ast.Constant(use, **place)], [], **place)
            for hook in (_NOTE, _SCOPE)
        )
        body = function.body[start:]
        if body and (is_cached(function) or use in _REMEMBERING):
            body = [ast.With([ast.withitem(scope)], body, **place)]
        function.body[start:] = [ast.Expr(note, **place), *body]
    return tree


class ProbingLoader(SourceFileLoader):
    """A loader that adds probes, and keeps its bytecode apart from the ordinary one."""

    def exec_module(self, module: ModuleType) -> None:
        with getattr(builtins, _SCOPE)(uses.loading(self._relative_path)):
            super().exec_module(module)

    def get_code(self, fullname: str) -> CodeType:
        source = self.get_data(self.path)
        stamp = source_hash(_VERSION + os.fsencode(self.path) + source)
        cached = Path(cache_from_source(self.path, optimization="probed"))
        with suppress(OSError, EOFError, ValueError):
            if (data := cached.read_bytes()).startswith(stamp):
                return marshal.loads(data[len(stamp) :])  # noqa: S302 - written below
        tree = add_probes(ast.parse(source, self.path), self._relative_path)
        code = compile(tree, self.path, "exec", dont_inherit=True)
        self.set_data(str(cached), stamp + marshal.dumps(code))
        return code

    @property
    def _relative_path(self) -> str:
        return self.path.removeprefix(f"{ROOT}/")


class _ProbingFinder(MetaPathFinder):
    def find_spec(
        self, fullname: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if not (ROOT / fullname.partition(".")[0]).is_dir():
            return None
        spec = PathFinder.find_spec(fullname, path, target)
        if spec and spec.origin and spec.origin.startswith(f"{ROOT}/{fullname.replace('.', '/')}"):
            spec.loader = ProbingLoader(fullname, spec.origin)
            return spec
        return None


def install(log: UseLog) -> None:
    """Probe the modules imported from now on, except those whose assertions pytest rewrites."""
    setattr(builtins, _NOTE, log.note)
    setattr(builtins, _SCOPE, log.scope)
    sys.meta_path.insert(sys.meta_path.index(PathFinder), _ProbingFinder())
