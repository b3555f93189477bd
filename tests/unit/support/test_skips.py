"""With CI=true a skipped test fails, unless it is marked ``optional``."""

import os
import re
import subprocess
import sys

import pytest

from deploy.local.service_environment import ROOT

TESTS = """
import pytest

@pytest.fixture(scope="module")
def hosts():
    pytest.skip("needs root")

def test_with_a_skipping_fixture(hosts): ...

@pytest.mark.skipif(True, reason="not today")
def test_with_a_marker(): ...

@pytest.mark.optional
def test_that_is_optional():
    pytest.skip("no data")

@pytest.mark.xfail
def test_that_is_expected_to_fail():
    assert False
"""
SKIPPED_FILE = 'import pytest\npytest.importorskip("not_installed")\n'


@pytest.mark.parametrize(
    ("ci", "status", "summary"),
    [("", 0, "4 skipped, 1 xfailed"), ("true", 1, "1 skipped, 1 xfailed, 3 errors")],
)
def test_skips_fail_only_in_ci(tmp_path, ci, status, summary):
    (tmp_path / "pytest.ini").write_text("[pytest]\nmarkers = optional\n")
    (tmp_path / "test_some.py").write_text(TESTS)
    (tmp_path / "test_whole_file.py").write_text(SKIPPED_FILE)
    options = ["-q", "--disable-plugin-autoload", "--continue-on-collection-errors"]
    result = subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "tests.support.skips", *options],
        cwd=tmp_path,
        env={"PATH": os.environ["PATH"], "PYTHONPATH": str(ROOT), "CI": ci},
        capture_output=True,
        text=True,
        check=False,
    )
    assert re.search(rf"^{summary} in ", result.stdout, re.MULTILINE), result.stdout
    assert result.returncode == status
    assert ("needs root. With CI=true" in result.stdout) == bool(ci)
