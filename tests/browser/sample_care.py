"""One of each care record for the scene, and the ids that their pages need."""

PATHS = {
    "families": "family_id",
    "pairings": "pairing_id",
    "visits": "visit_id",
    "gifts": "gift_id",
    "screenings": "screening_id",
    "visit-pauses": "pause_id",
}


def add_care_records(scene):
    """The coordinator must already sit on a desk."""

    def add(path, **body):
        name = PATHS[path]
        scene.known[name] = scene.post(path, body, scene.coordinator)[name]
        return {name: scene.known[name]}

    office = {"organisation_id": scene.coordinator.organisation_id}
    helper = {"volunteer_id": scene.people["helper"].volunteer_id}
    family = add("families", name="Lin Yu", types=["left_behind"], consent="guardian", **office)
    add("screenings", checked_on=str(scene.clock.now().date()), source="Police", **helper, **office)
    add("pairings", guardian_consent=True, **family, **helper)
    add("visits", outcome="phoned", **family)
    add("gifts", kind="gift", cash=200, planned=True, **family)
    add(
        "visit-pauses", volunteer_id=scene.people["late"].volunteer_id, reason="Complaint", **office
    )
