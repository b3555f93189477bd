"""An honour for several volunteers at once and an award round, for a release's data."""

from tests.browser.sample_office import SampleOffice

COMMENDATION_TITLE = "最美巾帼志愿者"
ROUND_TITLE = "五好家庭"


def add_commendation(office: SampleOffice) -> None:
    """Honour two volunteers today for last year's service."""
    commendation = {
        "volunteer_ids": [office.people[role].volunteer_id for role in ("volunteer", "helper")],
        "title": COMMENDATION_TITLE,
        "for_year": office.clock.now().year - 1,
    }
    office.post("honours/commendations", commendation, office.coordinator)


def add_round_for_earlier_year(office: SampleOffice) -> None:
    """Open an award round for the year before last, and restore a nomination that it rejected."""
    coordinator = office.coordinator
    year = office.clock.now().year
    award = {
        "title": ROUND_TITLE,
        "organisation_id": coordinator.organisation_id,
        "level": "county",
        "nominee_type": "family",
        "places": 1,
        "starts": f"{year}-01-01",
        "nominate_by": f"{year + 1}-12-31",
        "for_year": year - 2,
    }
    nomination = {
        "award_id": office.post("awards", award, coordinator)["award_id"],
        "organisation_id": office.organiser.organisation_id,
        "name": "颜冬梅家庭",
        "deeds": "勤俭持家",
    }
    nomination_id = office.post("nominations", nomination, office.organiser)["nomination_id"]
    path = f"nominations/{nomination_id}"
    office.post(f"{path}/reject", {"reason": "材料不全"}, coordinator)
    office.post(f"{path}/reopen", {}, coordinator)
