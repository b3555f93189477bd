"""mypy checks the keys of a sign-up that is read from the store or written to it."""

import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROGRAM = """
from services.activities.store.sign_ups import Change, SignUps

def use(sign_ups: SignUps) -> None:
    if row := sign_ups.get("id"):
        print(row["volunteer_id"], row["voluntere_id"])
        print(row["intervals"][0]["check_in_at"], row["intervals"][0]["checkin_at"])
        sign_ups.save(Change(row, {"status": "accepted"}))
        sign_ups.save(Change(row, {"staus": "accepted"}))
"""


def test_a_misspelt_sign_up_key_fails_mypy(tmp_path):
    program = tmp_path / "program.py"
    program.write_text(PROGRAM)
    sources = ["services/activities/store/sign_ups.py", "services/activities/domain/records.py"]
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
    assert keys == [["voluntere_id"], ["checkin_at"], ["staus"]], result.stdout + result.stderr
