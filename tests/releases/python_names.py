"""Describe the interface of a Python name, to compare it with the one a release offered.

``python -m tests.releases.python_names MODULE:NAME...`` prints a release's ``python_names.json``:
everything in an ``__all__``, plus the given names. documented_names.txt lists those to give, which
the manual mentions.
"""

import dis
import inspect
import json
import re
import sys
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name

PACKAGES = ("shared", "services", "deploy")
_VARIADIC = {inspect.Parameter.VAR_POSITIONAL: "*args", inspect.Parameter.VAR_KEYWORD: "**kwargs"}


def describe(name):
    """Return {name: parameters} for the object and, if it is a class, its public members."""
    value = resolve_name(name)
    interface = {name: _parameters(value)}
    for base in filter(_is_ours, value.__mro__ if inspect.isclass(value) else ()):
        for member in (*vars(base), *inspect.get_annotations(base), *_instance_attributes(base)):
            if not member.startswith("_"):
                interface[f"{name}.{member}"] = _parameters(getattr(value, member, None))
    return interface


def _is_ours(value):
    return (getattr(value, "__module__", None) or "").partition(".")[0] in PACKAGES


def _instance_attributes(cls):
    initialiser = vars(cls).get("__init__")
    instructions = dis.get_instructions(initialiser) if inspect.isfunction(initialiser) else ()
    return [step.argval for step in instructions if step.opname == "STORE_ATTR"]


def _parameters(value):
    """Return "a b? c= d=?", where = marks keyword-only and ? optional; None if not callable."""
    if not (callable(value) and _is_ours(value)):
        return None
    try:
        parameters = inspect.signature(value).parameters.values()
    except ValueError:  # inherits a built-in constructor
        return None
    return " ".join(
        _VARIADIC.get(parameter.kind)
        or parameter.name
        + "=" * (parameter.kind is parameter.KEYWORD_ONLY)
        + "?" * (parameter.default is not parameter.empty)
        for parameter in parameters
    )


def accepts_old_calls(old, new):
    """Return whether every call that fitted the parameters ``old`` also fits ``new``."""
    if old is None or new is None:
        return old is None
    before, after = old.split(), new.split()
    # A renamed parameter keeps its position, and its old name stays as a keyword-only alias.
    same_positions = len(_positional(after)) >= len(_positional(before)) and all(
        was == now or f"{was}=?" in after
        for was, now in zip(_positional(before), _positional(after), strict=False)
    )
    return (
        same_positions
        and {word.rstrip("=?") for word in before} <= {word.rstrip("=?") for word in after}
        and _required(after) <= _required(before)
    )


def _positional(parameters):
    return [word.rstrip("?") for word in parameters if "=" not in word and word != "**kwargs"]


def _required(parameters):
    return {word.rstrip("=") for word in parameters if "?" not in word and "*" not in word}


def _exported_names():
    for package in PACKAGES:
        for path in Path(package).rglob("*.py"):
            if re.search(r"^__all__", path.read_text(), re.MULTILINE):
                module = ".".join(path.with_suffix("").parts).removesuffix(".__init__")
                yield from (f"{module}:{name}" for name in import_module(module).__all__)


if __name__ == "__main__":
    interfaces = {}
    for offered in (*_exported_names(), *sys.argv[1:]):
        interfaces |= describe(offered)
    sys.stdout.write(json.dumps(interfaces, indent=1, sort_keys=True) + "\n")
