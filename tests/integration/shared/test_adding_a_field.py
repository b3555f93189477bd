"""Add a text field to a copy of the source as a maintainer would, and run the field tests there.

The field must appear on rosters and in their export.
"""

import os
import subprocess
import sys
from pathlib import Path
from shutil import copy, copytree, ignore_patterns

import pytest

pytestmark = pytest.mark.system

ROOT = Path(__file__).parents[3]
Edits = dict[str, tuple[str, str]]
"""By file: a line is put before the one that begins so."""
ACTIVITY_EDITS: Edits = {
    "shared/contracts/activity_fields.py": (
        '    RecordField(name="point"',
        '    RecordField(name="meeting_point", zh="集合地点", en="meeting point", on_roster=True),',
    ),
    "services/activities/publishing/templates/form.html": (
        "        {{ ui.record_field(form, fields.address",
        "{{ ui.record_field(form, fields.meeting_point) }}",
    ),
}
VOLUNTEER_EDITS: Edits = {
    "shared/contracts/volunteer_fields.py": (
        ")\nON_ROSTER",
        '    RecordField(name="dialect", zh="方言", en="dialect", on_roster=True),',
    ),
    "services/volunteers/registration/operations/register.py": (
        "    guardian: Mapping[str, Any] | None = None",
        '    dialect: str = ""',
    ),
}
SERVICES = ("activities", "volunteers")


def test_a_new_text_field_needs_only_two_lines(tmp_path: Path, mongo_uri: str) -> None:
    for folder in ("services", "shared", "deploy", "tests"):
        copytree(ROOT / folder, tmp_path / folder, ignore=ignore_patterns("__pycache__"))
    copy(ROOT / "pyproject.toml", tmp_path)
    for name, (before, line) in (ACTIVITY_EDITS | VOLUNTEER_EDITS).items():
        path = tmp_path / name
        text = path.read_text(encoding="utf-8")
        assert text.count(f"\n{before}") == 1
        path.write_text(text.replace(f"\n{before}", f"\n{line}\n{before}"), encoding="utf-8")
    checks = [f"tests/integration/{service}/walk_of_a_field.py" for service in SERVICES]
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", *checks],
        cwd=tmp_path,
        env={**os.environ, "KINDHOURS_TEST_MONGO_URI": mongo_uri},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
