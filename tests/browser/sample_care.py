"""One care record of each kind for the sample office, and the ids that their pages need."""

PATHS = {
    "families": "family_id",
    "pairings": "pairing_id",
    "visits": "visit_id",
    "gifts": "gift_id",
    "screenings": "screening_id",
    "visit-pauses": "pause_id",
}


def add_care_records(office):
    """The coordinator must already sit on a desk."""

    def add(path, **body):
        name = PATHS[path]
        office.known[name] = office.post(path, body, office.coordinator)[name]
        return {name: office.known[name]}

    unit = {"organisation_id": office.coordinator.organisation_id}
    helper = {"volunteer_id": office.people["helper"].volunteer_id}
    family = add("families", name="Lin Yu", types=["left_behind"], consent="guardian", **unit)
    add("screenings", checked_on=str(office.clock.now().date()), source="Police", **helper, **unit)
    add("pairings", guardian_consent=True, **family, **helper)
    add("visits", outcome="phoned", **family)
    add("gifts", kind="gift", cash=200, planned=True, **family)
    add("visit-pauses", volunteer_id=office.people["late"].volunteer_id, reason="Complaint", **unit)
