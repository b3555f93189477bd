"""Casework and a merged profile for a release's data, beyond the browser tests' sample office."""

from deploy.county.waiting import wait_for
from tests.browser.sample_office import SampleOffice

REASON = {"reason": "Registered twice"}


def add_casework(office: SampleOffice) -> None:
    """Add the records whose safeguards a later release must carry over."""
    unit = {"organisation_id": office.coordinator.organisation_id}
    request = {
        "channel": "phone",
        "category": "domestic_violence",
        "story": "Beaten last night",
        "dangers": ["violence"],
        "excluded_people": [{"person_id": office.people["colleague"].volunteer_id}],
        "excluded_organisations": [{"organisation_id": office.organiser.organisation_id}],
    }
    office.post("help-requests", request, office.coordinator)
    family = {
        "name": "Zhao Lan",
        "types": ["single_parent"],
        "consent": "self",
        "members": [{"name": "Zhao Xiaoyu", "relation": "女儿"}],
    }
    family_id = office.post("families", family | unit, office.coordinator)["family_id"]
    duplicate, survivor = office.register_volunteer(), office.register_volunteer()
    helper = {"volunteer_id": duplicate.volunteer_id}
    screening = {"checked_on": str(office.clock.now().date()), "source": "Police"}
    office.post("screenings", screening | helper | unit, office.coordinator)
    pairing = {"family_id": family_id, "guardian_consent": True} | helper
    pairing_id = office.post("pairings", pairing, office.coordinator)["pairing_id"]
    visit_id = office.post("visits/start", {"pairing_id": pairing_id}, duplicate)["visit_id"]
    office.advance_clock(minutes=50)
    ended = office.post(f"visits/{visit_id}/end", {"outcome": "seen"}, duplicate)
    times = {name: ended[name] for name in ("started_at", "ended_at")}
    office.post(f"visits/{visit_id}/confirm", times, office.coordinator)
    wait_for(lambda: office.get("hours/me", duplicate)["minutes"], "the visit's hours")
    merge = {
        "into": survivor.volunteer_id,
        "documents_checked": True,
        "phone_checked": True,
    } | REASON
    office.post(f"volunteers/{duplicate.volunteer_id}/merge", merge, office.people["administrator"])
    wait_for(lambda: office.get("hours/me", survivor)["minutes"], "the merged hours")
