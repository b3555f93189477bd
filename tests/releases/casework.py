"""Casework and a merged profile for a release's data, beyond what the browser's scene holds."""

from deploy.county.waiting import wait_for
from tests.browser.sample_office import Scene

REASON = {"reason": "Registered twice"}


def add_casework(scene: Scene) -> None:
    """Add the records whose safeguards a later release must carry over."""
    office = {"organisation_id": scene.coordinator.organisation_id}
    request = {
        "channel": "phone",
        "category": "domestic_violence",
        "story": "Beaten last night",
        "dangers": ["violence"],
        "excluded_people": [{"person_id": scene.people["colleague"].volunteer_id}],
        "excluded_organisations": [{"organisation_id": scene.organiser.organisation_id}],
    }
    scene.post("help-requests", request, scene.coordinator)
    family = {
        "name": "Zhao Lan",
        "types": ["single_parent"],
        "consent": "self",
        "members": [{"name": "Zhao Xiaoyu", "relation": "女儿"}],
    }
    family_id = scene.post("families", family | office, scene.coordinator)["family_id"]
    duplicate, survivor = scene.newcomer(), scene.newcomer()
    pairing = {"family_id": family_id, "volunteer_id": duplicate.volunteer_id}
    pairing_id = scene.post("pairings", pairing, scene.coordinator)["pairing_id"]
    visit_id = scene.post("visits/start", {"pairing_id": pairing_id}, duplicate)["visit_id"]
    scene.pass_by(minutes=50)
    ended = scene.post(f"visits/{visit_id}/end", {"outcome": "seen"}, duplicate)
    times = {name: ended[name] for name in ("started_at", "ended_at")}
    scene.post(f"visits/{visit_id}/confirm", times, scene.coordinator)
    wait_for(lambda: scene.get("hours/me", duplicate)["minutes"], "the visit's hours")
    merge = {"into": survivor.volunteer_id, "documents_checked": True} | REASON
    scene.post(f"volunteers/{duplicate.volunteer_id}/merge", merge, scene.people["administrator"])
    wait_for(lambda: scene.get("hours/me", survivor)["minutes"], "the merged hours")
