"""docs/limits.md names each limit as the code has it."""

import pytest

from services.activities.domain import weeks, writing
from services.activities.domain.imported import MOST_SHIFTS
from services.activities.http.presence_schemas import MOST_CALLS
from services.activities.operations.presence.sync_taps import MOST_TAPS
from services.activities.pages import sheet
from services.activities.settings import ActivitySettings
from services.hours.domain.certificates.period import LONGEST_YEARS
from services.hours.domain.late import proofs
from services.hours.domain.rewards import export
from services.hours.operations.certificates.issue_certificates import MOST_SERVICES
from services.volunteers.domain import organisations, teams
from services.volunteers.domain.volunteers import MOST_WORDS
from shared import pictures
from shared.imports.examination import MOST_PROBLEMS
from shared.storage import downloads
from shared.tables.sheets import MAX_BYTES, MAX_COLUMNS, MAX_ROWS, MAX_UNFOLDED
from shared.web.door import LARGEST_BODY
from tests.architecture.sources import ROOT

ROWS = {
    cells[1].strip(): cells[2]
    for line in (ROOT / "docs/limits.md").read_text(encoding="utf-8").splitlines()
    if len(cells := line.split("|")) == 6
}
OWN = ActivitySettings()
LIMITS = {
    "a request": [LARGEST_BODY // 10**6],
    "a list to import": [MAX_BYTES // 10**6, MAX_ROWS, MAX_COLUMNS, MAX_UNFOLDED // 10**6],
    "a PDF as proof": (proofs.MEGABYTES,),
    "a [photo](#photos)": (pictures.MEGABYTES, *pictures.MEGAPIXELS.values()),
    "download links for WeChat": (downloads.LINK_MINUTES, downloads.MAX_FILES_PER_PERSON),
    "problems of an import": [MOST_PROBLEMS],
    "shifts of an activity": [MOST_SHIFTS, sheet.MOST_SHIFTS, sheet.MOST_ROLES],
    "length of a shift": [OWN.longest_shift_hours],
    "weekly copies of an activity": [weeks.MOST_WEEKS],
    "a message to those signed up": [writing.LONGEST, writing.MOST_PEOPLE, OWN.messages_a_day],
    "photos of an activity": [OWN.photos],
    "people of a roll call, taps sent later": [MOST_CALLS, MOST_TAPS],
    "a roster's export": [OWN.export_rows],
    "skills, kinds of service, qualifications": [MOST_WORDS],
    "leaders of a team, teams of a person": [teams.MOST_LEADERS, teams.MOST_TEAMS],
    "a certificate": [LONGEST_YEARS, MOST_SERVICES],
    "a records export": [export.LONGEST_DAYS, export.MOST_ROWS],
    "an organisation that moves or closes": [organisations.MOST_BELOW],
}


@pytest.mark.parametrize("what", LIMITS)
def test_the_table_says_what_the_code_does(what: str) -> None:
    assert [n for n in LIMITS[what] if f"{n:,}" not in ROWS[what]] == []
