"""docs/guide/limits.md names each limit as the code has it.

ROWS maps the name of each table row to the text of its limit. LIMITS gives the constants and
default settings whose values must appear in that text.
"""

import re
from collections import Counter

import pytest

from services.activities.core.attendance.schemas import MAX_ROLL_CALL_ROWS
from services.activities.core.attendance.store.on_site import MAX_WHOLE_ROSTER
from services.activities.core.closing.domain import ending
from services.activities.core.messages import domain as messages_domain
from services.activities.core.programme.domain import weekly_series
from services.activities.core.publishing.pages import shift_rows
from services.activities.core.sign_ups.domain.agreements import MAX_VERSIONS
from services.activities.core.sign_ups.domain.companions import MAX_CHILDREN_ALONG
from services.activities.core.sign_ups.domain.stand_ins import MAX_OFFERS
from services.activities.on_site.day.operations import everyone
from services.activities.on_site.offline_roll_call.operations.sync import MAX_TAPS
from services.activities.on_site.start_now.operations import MAX_HOURS_AGO
from services.activities.publicity.bulletins.domain import records as bulletins
from services.activities.settings import ActivitySettings
from services.activities.staffing.duties.domain import days_off, filling, pattern
from services.activities.staffing.duties.domain.rotas import MAX_ROTAS
from services.activities.staffing.duties.operations.months import MAX_SEATS
from services.activities.staffing.duties.views import sheet_picture
from services.activities.staffing.schedule import views as schedule_views
from services.activities.staffing.schedule.operations import MAX_PEOPLE, MAX_SHEET_NAMES
from services.activities.workspace.import_export.domain.rows import MAX_SHIFTS
from services.activities.workspace.work_handovers.operations.in_charge import MAX_AT_ONCE
from services.hours.benefits.certificate_printing.domain import (
    MAX_PRINTED_CERTIFICATES,
    MAX_PRINTED_ENTRIES,
)
from services.hours.benefits.certificates.domain.period import MAX_YEARS
from services.hours.benefits.certificates.operations.issuing import MAX_SERVICES
from services.hours.oversight.anomalies.cases import MAX_SELECTED_WALLETS
from services.hours.oversight.corrections.domain import submissions
from services.hours.reporting.handovers.domain import refusals as handovers
from services.hours.reporting.person_totals.domain.table import MAX_ATTENDANCES
from services.hours.reporting.reports import domain as reports_domain
from services.registers.planning.monitoring.domain import MAX_MONITORED
from services.registers.planning.plans.domain import outline
from services.registers.planning.plans.domain.targets import MAX_INDICATOR_TARGETS
from services.registers.records.awards.domain import MAX_OPEN_OBJECTIONS
from services.registers.records.committee.domain import MAX_CONTACTS
from services.registers.records.custom_registers.cases.exporting import MAX_EXCEL_CELLS
from services.registers.records.custom_registers.domain import definitions
from services.registers.reporting.notices_and_returns.domain import records as notices
from services.volunteers.core.organisations.domain import tree
from services.volunteers.core.people.domain.volunteers import MAX_TAGS
from services.volunteers.core.teams import domain as teams_domain
from services.volunteers.membership.office_notes import domain as office_notes
from services.volunteers.staff.api_keys.domain import MAX_ACTIVE
from shared import pictures
from shared.contracts.hours_people import MAX_PRINTED_PEOPLE
from shared.imports.validation import MAX_PROBLEMS
from shared.office import search
from shared.office.tasks import MAX_PER_KIND
from shared.pages import carried_files, form_data
from shared.people import details, lists
from shared.people.group_notes import MAX_TEXT_LENGTH
from shared.rotas import reading
from shared.spreadsheets.sheets import MAX_BYTES, MAX_COLUMNS, MAX_ROWS, MAX_UNCOMPRESSED
from shared.spreadsheets.templates import errors as template_errors
from shared.storage import downloads
from shared.time import period_keys
from shared.web.middleware import MAX_BODY_BYTES
from tests.architecture.sources import ROOT

ROWS = {
    cells[1].strip(): cells[2]
    for line in (ROOT / "docs/guide/limits.md").read_text(encoding="utf-8").splitlines()
    if len(cells := line.split("|")) == 6
}
OWN = ActivitySettings()
LIMITS = {
    "Request body": [MAX_BODY_BYTES // 10**6],
    "Import file": [MAX_BYTES // 10**6, MAX_ROWS, MAX_COLUMNS, MAX_UNCOMPRESSED // 10**6],
    "[Plan document](plan-documents.md)": [
        MAX_BYTES // 10**6,
        outline.MAX_CHARACTERS,
        outline.MAX_BLOCKS,
    ],
    "PDF proof": (submissions.MAX_MEGABYTES,),
    "[Photo](#photos)": (pictures.MEGABYTES, *set(pictures.MEGAPIXELS.values())),
    "WeChat download links": (downloads.LINK_MINUTES, downloads.MAX_FILES_PER_PERSON),
    "[Note on a volunteer](directory.md#notes)": [office_notes.MAX_LENGTH],
    "Errors per import": [MAX_PROBLEMS],
    "Shifts per activity": [MAX_SHIFTS, shift_rows.MAX_SHIFTS, shift_rows.MAX_ROLES],
    "An earlier start in *Start now*": [MAX_HOURS_AGO],
    "Shift length": [OWN.longest_shift_hours],
    "Weekly repeats": [weekly_series.MAX_WEEKS],
    "[Schedule](schedule.md)": [schedule_views.MAX_SHIFTS, schedule_views.MAX_DAYS],
    "[Duty](duties.md)": [
        *(pattern.MAX_TIMES, pattern.MAX_PLACES, filling.MAX_PEOPLE),
        *(pattern.MONTHS_AHEAD, MAX_SEATS),
        *(days_off.MAX_CLOSURES, days_off.MAX_CLOSURE_DAYS),
    ],
    "[Children who come along](sign-up.md#a-child-who-comes-along)": [MAX_CHILDREN_ALONG],
    "Filling a month of duty automatically": [
        filling.MAX_SHIFTS,
        filling.MAX_PEOPLE,
        filling.TIME_LIMIT_SECONDS,
    ],
    "[Imported rota](duties.md#import-a-rota)": [
        *(reading.MAX_CELLS, reading.MAX_CHARACTERS, reading.MAX_LINE_LENGTH),
        *(reading.MAX_TURNS, MAX_ROTAS),
    ],
    "Picture of a month of duty": [sheet_picture.MAX_LINES],
    "Duty sheet": [schedule_views.MAX_SHIFTS, MAX_SHEET_NAMES],
    "People in a shift's panel": [MAX_PEOPLE],
    "Tasks on [Today](today.md)": [MAX_PER_KIND],
    "[Search](search.md#search)": [search.MAX_WORD_LENGTH, search.SHORT_LIMIT, search.LONG_LIMIT],
    "Message to participants": [
        messages_domain.MAX_MESSAGE_LENGTH,
        messages_domain.MAX_RECIPIENTS,
        OWN.messages_a_day,
    ],
    "[Bulletin](bulletins.md)": [bulletins.MAX_ACTIVITIES, bulletins.MAX_PHOTOS],
    "Photos per activity": [OWN.photos],
    "People in a pasted list": [lists.MAX_PEOPLE, details.MAX_LINE_LENGTH, MAX_TEXT_LENGTH],
    "Roll call request": [MAX_ROLL_CALL_ROWS, MAX_TAPS],
    "Sign-in sheet, offline roster": [MAX_WHOLE_ROSTER],
    "Ending shifts by hand; checking everyone in at once": [
        ending.MAX_PEOPLE,
        everyone.MAX_AT_ONCE,
    ],
    "Versions of an agreement; offers of one place to a stand-in": [MAX_VERSIONS, MAX_OFFERS],
    "A notice": [
        notices.MAX_RECIPIENTS,
        notices.MAX_ATTACHMENTS,
        notices.MAX_COLUMNS,
        notices.MAX_ROWS,
    ],
    "Monitored indicators; a plan item's targets in indicators": [
        MAX_MONITORED,
        MAX_INDICATOR_TARGETS,
    ],
    "Volunteers of a committee member; open objections to a nomination": [
        MAX_CONTACTS,
        MAX_OPEN_OBJECTIONS,
    ],
    "Active API keys": [MAX_ACTIVE],
    "Rows of a table in a form": [form_data.MAX_ROWS],
    "Activities handed to a new person in charge": [MAX_AT_ONCE],
    "Wallets ticked in one anomaly": [MAX_SELECTED_WALLETS],
    "Roster export": [OWN.export_rows],
    "Skills, kinds of service, qualifications": [MAX_TAGS],
    "Teams": [teams_domain.MAX_LEADERS, teams_domain.MAX_TEAMS],
    "Certificate": [MAX_YEARS, MAX_SERVICES],
    "Printing certificates": [MAX_PRINTED_PEOPLE, MAX_PRINTED_CERTIFICATES, MAX_PRINTED_ENTRIES],
    "[Hand-over](handover.md)": [
        *(template_errors.MAX_MEGABYTES, template_errors.MAX_UNPACKED_MEGABYTES),
        *(template_errors.MAX_TEMPLATE_COLUMNS, handovers.MAX_TEMPLATES, handovers.MAX_SERVICES),
        *(handovers.MAX_FILES, handovers.MAX_COMPARED_SERVICES),
    ],
    "[Hours by person](hours-by-person.md)": [
        period_keys.MAX_YEARS,
        MAX_ATTENDANCES,
        carried_files.MAX_BYTES // 1000,
    ],
    "Records export": [reports_domain.MAX_DAYS, reports_domain.MAX_ROWS],
    "[Custom registers](custom-registers.md)": [
        definitions.MAX_REGISTERS,
        definitions.MAX_COLUMNS,
        definitions.MAX_ROWS,
        MAX_EXCEL_CELLS,
    ],
    "Moving or closing an organisation": [tree.MAX_DESCENDANTS],
}


def numbers_in(text: str) -> Counter[float]:
    return Counter(float(n.replace(",", "")) for n in re.findall(r"\d+(?:,\d{3})*(?:\.\d+)?", text))


def test_part_of_a_number_does_not_match() -> None:
    assert list(numbers_in("200, 20,000 or 1.20.")) == [200, 20_000, 1.2]


@pytest.mark.parametrize("item", LIMITS)
def test_the_documented_limit_matches_the_code(item: str) -> None:
    assert Counter(LIMITS[item]) <= numbers_in(ROWS[item])
