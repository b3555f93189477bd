"""Every example in a docstring of the source gives the result that it shows."""

import doctest
import re
from importlib import import_module
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
_EXAMPLE = re.compile(rb"^ *>>> ", re.MULTILINE)


def list_modules_with_examples() -> list[str]:
    paths = [
        path for top in ("deploy", "services", "shared") for path in (ROOT / top).rglob("*.py")
    ]
    return sorted(
        ".".join(path.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__")
        for path in paths
        if _EXAMPLE.search(path.read_bytes())
    )


@pytest.mark.parametrize("name", list_modules_with_examples())
def test_the_examples_of_a_module_hold(name):
    results = doctest.testmod(import_module(name), optionflags=doctest.NORMALIZE_WHITESPACE)
    assert results.attempted
    assert not results.failed, "the captured output shows the difference"
