"""The names under which a test's uses are recorded. Paths are relative to the repository."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SESSION = "session"
"""The scope of everything that runs outside tests, fixtures and imports, such as pytest hooks."""


def call(path: str, function: str) -> str:
    return f"call {path} {function}"


def read(path: str) -> str:
    return f"read {path}"


def listing(folder: str) -> str:
    return f"list {folder}"


def loading(path: str) -> str:
    """Name the scope of a module's top-level code."""
    return f"load {path}"


def lookup(module: str) -> str:
    """Name an ``import_module`` call, which no import statement reveals."""
    return f"lookup {module}"


def fixture(place: str, name: str) -> str:
    return f"fixture {place} {name}"


def process(command: str) -> str:
    return f"process {command}"


def module_of(path: str) -> str:
    return path.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
