"""Record a small project's tests, change its files, and run the selection."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.selection.uses import ROOT

FILES = {
    ".gitignore": "var/\n__pycache__/\n",
    "pytest.ini": "[pytest]\ntestpaths = tests",
    "tests/__init__.py": "",
    "shared/__init__.py": "",
    "shared/sums.py": "def double(n): return n * 2\ndef halve(n): return n / 2",
    "shared/templates/page.html": "{% import 'parts.html' as ui %}{{ ui.title }}",
    "shared/templates/parts.html": "{% set title %}{% include 'title.html' %}{% endset %}",
    "shared/templates/title.html": "Hours",
    "tests/test_all.py": """
import jinja2, pytest
from shared import sums
pages = jinja2.Environment(loader=jinja2.FileSystemLoader("shared/templates"))
def test_double(): assert sums.double(2) == 4
def test_halve(): assert sums.halve(2) == 1
@pytest.mark.parametrize("time", [1, 2])
def test_page(time): assert pages.get_template("page.html").render() == "Hours"
""",
}


def run_pytest(folder: Path, plugin: str) -> str:
    options = ["--disable-plugin-autoload", "-p", f"tests.selection.{plugin}", "--tb=no"]
    options += ["-p", "xdist", "-n", "2"]
    command = [sys.executable, "-m", "pytest", *options]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False).stdout


@pytest.mark.system
def test_planted_faults_are_found_and_other_tests_are_left_out(tmp_path: Path) -> None:
    shutil.copytree(ROOT / "tests/selection", tmp_path / "tests/selection")
    for path, text in FILES.items():
        (tmp_path / path).parent.mkdir(exist_ok=True)
        (tmp_path / path).write_text(text)
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    assert "4 passed" in run_pytest(tmp_path, "recorder")
    assert "No test of `make test` is affected" in run_pytest(tmp_path, "plugin")

    (tmp_path / "shared/sums.py").write_text(FILES["shared/sums.py"].replace("* 2", "* 3"))
    (tmp_path / "shared/templates/title.html").write_text("Days")
    output = run_pytest(tmp_path, "plugin")
    assert "Selected 3 of the 4 recorded tests" in output
    assert "[3 items]" in output
    assert "= 3 failed" in output
