"""docs/limits.md names each limit as the code has it."""

import re

import pytest

from services.activities.domain import message_rules, weeks
from services.activities.domain.import_rows import MAX_SHIFTS
from services.activities.http.attendance_inputs import MAX_ROLL_CALL_ROWS
from services.activities.operations.presence.sync_taps import MAX_TAPS
from services.activities.pages import activity_form
from services.activities.settings import ActivitySettings
from services.hours.domain.certificates.period import MAX_YEARS
from services.hours.domain.late import proofs
from services.hours.domain.rewards import export
from services.hours.operations.certificates.issue_certificates import MAX_SERVICES
from services.volunteers.domain import organisations, teams
from services.volunteers.domain.volunteers import MAX_TAGS
from shared import pictures
from shared.imports.validation import MAX_PROBLEMS
from shared.storage import downloads
from shared.tables.sheets import MAX_BYTES, MAX_COLUMNS, MAX_ROWS, MAX_UNCOMPRESSED
from shared.web.middleware import MAX_BODY_BYTES
from tests.architecture.sources import ROOT

ROWS = {
    cells[1].strip(): cells[2]
    for line in (ROOT / "docs/limits.md").read_text(encoding="utf-8").splitlines()
    if len(cells := line.split("|")) == 6
}
OWN = ActivitySettings()
LIMITS = {
    "a request": [MAX_BODY_BYTES // 10**6],
    "a list to import": [MAX_BYTES // 10**6, MAX_ROWS, MAX_COLUMNS, MAX_UNCOMPRESSED // 10**6],
    "a PDF as proof": (proofs.MAX_MEGABYTES,),
    "a [photo](#photos)": (pictures.MEGABYTES, *pictures.MEGAPIXELS.values()),
    "download links for WeChat": (downloads.LINK_MINUTES, downloads.MAX_FILES_PER_PERSON),
    "problems of an import": [MAX_PROBLEMS],
    "shifts of an activity": [MAX_SHIFTS, activity_form.MAX_SHIFTS, activity_form.MAX_ROLES],
    "length of a shift": [OWN.longest_shift_hours],
    "weekly copies of an activity": [weeks.MAX_WEEKS],
    "a message to those signed up": [
        message_rules.MAX_MESSAGE_LENGTH,
        message_rules.MAX_RECIPIENTS,
        OWN.messages_a_day,
    ],
    "photos of an activity": [OWN.photos],
    "people of a roll call, taps sent later": [MAX_ROLL_CALL_ROWS, MAX_TAPS],
    "a roster's export": [OWN.export_rows],
    "skills, kinds of service, qualifications": [MAX_TAGS],
    "leaders of a team, teams of a person": [teams.MAX_LEADERS, teams.MAX_TEAMS],
    "a certificate": [MAX_YEARS, MAX_SERVICES],
    "a records export": [export.MAX_DAYS, export.MAX_ROWS],
    "an organisation that moves or closes": [organisations.MAX_DESCENDANTS],
}


@pytest.mark.parametrize("what", LIMITS)
def test_the_table_says_what_the_code_does(what: str) -> None:
    stated = re.findall(r"\d+(?:[,.]\d+)*", ROWS[what])
    assert [n for n in LIMITS[what] if f"{n:,}" not in stated] == []
