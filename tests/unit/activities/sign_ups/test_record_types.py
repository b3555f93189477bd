"""mypy checks the keys of a sign-up from the store to the response."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.system

ROOT = Path(__file__).parents[4]
PROGRAM = """
from services.activities.core.sign_ups.domain.roster_rows import serialise_roster_row
from services.activities.core.sign_ups.store.changes import Change
from services.activities.core.sign_ups.store.sign_ups import SignUps

def use(sign_ups: SignUps) -> None:
    if row := sign_ups.get("id"):
        print(row["volunteer_id"], row["voluntere_id"])
        print(row["intervals"][0]["check_in_at"], row["intervals"][0]["checkin_at"])
        sign_ups.save(Change(row, {"status": "accepted"}, row["end"]))
        sign_ups.save(Change(row, {"staus": "accepted"}, row["end"]))
        response = serialise_roster_row(row, whole_phone=False)
        print(response["sign_up_id"], response["signup_id"])
"""


def test_a_misspelt_sign_up_key_fails_mypy(tmp_path):
    program = tmp_path / "program.py"
    program.write_text(PROGRAM)
    modules = ["store/changes", "store/sign_ups", "domain/records", "domain/roster_rows"]
    sources = [f"services/activities/core/sign_ups/{module}.py" for module in modules]
    options = ["--config-file=", "--follow-imports=skip", f"--cache-dir={tmp_path / 'cache'}"]

    result = subprocess.run(
        [sys.executable, "-m", "mypy", *options, program, *sources],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )

    errors = re.findall(r"program\.py:\d+: error: (.*)", result.stdout)
    keys = [re.findall(r'key "(\w+)"', error) for error in errors]
    expected = [["voluntere_id"], ["checkin_at"], ["staus"], ["signup_id"]]
    assert keys == expected, result.stdout + result.stderr
