"""Only sign_ups/domain/intervals.py sets the start or the end of an attendance interval."""

import ast
import re

import pytest

from tests.architecture.sources import files, name_in_service

HOME = "sign_ups/domain/intervals.py"
TIMES = {"check_in_at", "check_out_at", "counts_from"}
RECORD_TYPES = ("Interval", "OpenCheckIn")
# Parsing is most of the time of this check, so it skips the files that cannot match.
MAY_MATCH = re.compile(
    r'"(check_in_at|check_out_at|counts_from|until|attendance_id)"|\b(Interval|OpenCheckIn)\('
)
OTHER_RECORDS = {
    # Events, responses and roster rows, which copy the times.
    "sign_ups/domain/attendance_payloads.py": {"attendance_data"},
    "attendance/operations/check_in.py": {"serialise_check_in"},
    "attendance/operations/check_out.py": {"serialise_interval"},
    "sign_ups/domain/roster_rows.py": {
        "serialise_roster_row",
        "_serialise_interval",
        "_serialise_open_interval",
    },
    # The times on a submitted sheet, which become intervals once the hours service approves them.
    "back_entries/operations/submission.py": {"_build_statements", "build_line_data"},
    "back_entries/operations/corrections.py": {"_move_returned_statements"},
    "back_entries/store.py": {"list_statements_around"},
    # The same for a correction, with the earlier times that it names and its preview's response.
    "past_corrections/api.py": {"blueprint", "preview_past_correction"},
    "past_corrections/domain/changes.py": {"_build_change"},
    "past_corrections/operations/saving.py": {"_build_statement"},
    # Home visits, which have no sign-up: a query for them, and a copy that is only counted.
    "credited_minutes/store.py": {"list_days"},
    "closing/domain/hours.py": {"_as_sign_up"},
    # A copy that is never stored, to check a correction for overlaps.
    "past_corrections/operations/proposals.py": {"_without_corrected"},
}


def sets_a_time(node: ast.AST) -> bool:
    """Return whether the node builds an interval or an open check-in, or changes its times."""
    if isinstance(node, ast.Call):
        return getattr(node.func, "id", "") in RECORD_TYPES
    if isinstance(node, ast.Subscript) and isinstance(node.ctx, ast.Store):
        return getattr(node.slice, "value", None) in (*TIMES, "until")
    if isinstance(node, ast.Dict):
        keys = {key.value for key in node.keys if isinstance(key, ast.Constant)}
        is_copy = None in node.keys  # as in {**opened, "until": end}
        is_check_in = {"attendance_id", "at", "by"} <= keys
        return bool(keys & TIMES) or is_check_in or (is_copy and keys == {"until"})
    return False


def find_setting_functions(source: str) -> set[str]:
    if not MAY_MATCH.search(source):
        return set()
    functions = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.FunctionDef))
    return {function.name for function in functions if any(map(sets_a_time, ast.walk(function)))}


def test_one_module_sets_the_times_of_intervals() -> None:
    found = {}
    for path in files("services/activities"):
        if functions := find_setting_functions(path.read_text(encoding="utf-8")):
            found[name_in_service(path)] = functions
    assert "close_interval" in found.pop(HOME)
    assert found == OTHER_RECORDS


@pytest.mark.parametrize(
    "body",
    [
        'interval["check_out_at"] = now',
        'return {**interval, "check_in_at": now}',
        'opened["until"] = now',
        'return {**opened, "until": now}',
        'return {"attendance_id": key, "at": now, "by": "code"}',
        "return OpenCheckIn(at=now)",
    ],
)
def test_setting_a_time_is_found(body: str) -> None:
    assert find_setting_functions(f"def change(): {body}") == {"change"}
