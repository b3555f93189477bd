"""An honour for several volunteers at once, for a release's data."""

from tests.browser.sample_office import SampleOffice

COMMENDATION_TITLE = "最美巾帼志愿者"


def add_commendation(office: SampleOffice) -> None:
    """Honour two volunteers today for last year's service."""
    commendation = {
        "volunteer_ids": [office.people[role].volunteer_id for role in ("volunteer", "helper")],
        "title": COMMENDATION_TITLE,
        "for_year": office.clock.now().year - 1,
    }
    office.post("honours/commendations", commendation, office.coordinator)
