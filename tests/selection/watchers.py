"""Note the uses that are not function calls: files, folders, templates, processes and lookups."""

import importlib
import os
import sys
from collections.abc import Callable
from types import FrameType
from typing import Any

from jinja2 import Environment, Template

from tests.selection import uses
from tests.selection.probes import UseLog
from tests.selection.uses import ROOT

_NOT_SOURCE = (".venv/", ".git/", "var/")
# These read source files to load, quote or mine them, or start pytest's own processes.
_TOOLS = ("_pytest", "execnet", "hypothesis", "xdist", __package__)
_IMPORT_SYSTEM_AND_TRACEBACKS = ("importlib._bootstrap", "traceback", "warnings")


def install(log: UseLog) -> None:
    _watch_system_calls(log)
    _watch_templates(log)
    _watch_lookups(log)


def _watch_system_calls(log: UseLog) -> None:
    def on_path(name_use: Callable[[str], str], file: object) -> None:
        if (path := _relative(file)) and not _is_called_by_tool(sys._getframe(3)):
            log.note(name_use(path))

    def on_process(command: Any) -> None:
        if _is_called_by_tool(sys._getframe(3)):
            return
        words = [command] if isinstance(command, str | bytes | os.PathLike) else command
        log.note(uses.process(" ".join(map(os.fsdecode, words)).replace(f"{ROOT}/", "")))

    handlers: dict[str, Callable[[tuple[Any, ...]], None]] = {
        "open": lambda arguments: on_path(uses.read, arguments[0]),
        "os.listdir": lambda arguments: on_path(uses.listing, arguments[0]),
        "os.scandir": lambda arguments: on_path(uses.listing, arguments[0]),
        "subprocess.Popen": lambda arguments: on_process(arguments[1]),
        "os.system": lambda arguments: on_process(arguments[0]),
        "os.fork": lambda _: on_process("python"),
    }

    def on_event(event: str, arguments: tuple[Any, ...]) -> None:
        if event in handlers:
            handlers[event](arguments)

    sys.addaudithook(on_event)


def _relative(file: object) -> str | None:
    """Return a path relative to the repository, or None if it is not part of the source."""
    if not isinstance(file, str | bytes | os.PathLike):
        return None
    path = os.path.abspath(os.fsdecode(file))  # noqa: PTH100 - resolve() would ask the disk
    if path == str(ROOT):
        return "."
    relative = path.removeprefix(f"{ROOT}/")
    is_source = relative != path and not relative.startswith(_NOT_SOURCE)
    return relative if is_source and "__pycache__" not in relative else None


def _is_called_by_tool(frame: FrameType | None) -> bool:
    """Return whether the nearest caller outside the standard library only loads or quotes code."""
    while frame:
        module = frame.f_globals.get("__name__", "")
        if module.startswith(_IMPORT_SYSTEM_AND_TRACEBACKS):
            return True
        if module.partition(".")[0] not in sys.stdlib_module_names:
            return module.startswith(_TOOLS)
        frame = frame.f_back
    return False


def _watch_templates(log: UseLog) -> None:
    """Note each use of a template, as Jinja reads its file only the first time."""
    load, make_module = Environment._load_template, Template.make_module

    def load_noted(environment: Environment, *arguments: Any) -> Template:
        template = load(environment, *arguments)
        if path := _relative(template.filename):
            log.note(uses.read(path))
        return template

    def make_module_noted(
        template: Template, variables: Any = None, shared: bool = False, local_names: Any = None
    ) -> Any:
        if shared or not (path := _relative(template.filename)):
            return make_module(template, variables, shared, local_names)
        with log.scope(uses.read(path)):  # built without a page's context, and so only once
            return make_module(template, variables)

    Environment._load_template, Template.make_module = load_noted, make_module_noted


def _watch_lookups(log: UseLog) -> None:
    import_module = importlib.import_module

    def import_noted(name: str, package: str | None = None) -> Any:
        module = import_module(name, package)
        log.note(uses.lookup(module.__name__))
        return module

    importlib.import_module = import_noted
