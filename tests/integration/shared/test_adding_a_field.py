"""Add fields to a copy of the source as docs/develop/features.md says, and test them there."""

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
        ")\nCREDIT_TYPES",
        """
    DetailField(name="meeting_point", zh="集合地点", en="meeting point",
                is_public=True, in_events=True, on_roster=True),
    DetailField(name="note", zh="内部备注", en="internal note"),
    DetailField(name="seats", zh="车位", en="parking spaces", kind="number", in_events=True),
    DetailField(name="has_lunch", zh="提供午餐", en="lunch", kind="yes", in_events=True),
    DetailField(name="tools", zh="工具", en="tools", kind="texts", in_events=True),
    DetailField(name="setting", zh="场地", en="setting", kind="choice", in_events=True,
                choices={"indoors": ("室内", "indoors"), "outdoors": ("户外", "outdoors")}),
        """,
    ),
}
VOLUNTEER_EDITS: Edits = {
    "shared/contracts/volunteer_fields.py": (
        ")\nON_ROSTER",
        '    RecordField(name="dialect", zh="方言", en="dialect", on_roster=True),',
    ),
    "services/volunteers/core/registration/operations/register.py": (
        "    guardian: Mapping[str, Any] | None = None",
        '    dialect: str = ""',
    ),
}
SERVICES = ("activities", "volunteers")


def test_a_new_field_needs_only_its_declaration(tmp_path: Path, mongo_uri: str) -> None:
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
