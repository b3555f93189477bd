"""Helpers that test_lasting_access.py shares with other test files."""

from datetime import timedelta

from shared.ids import new_id


def excluding(organisation_id):
    return {"excluded_organisations": [{"organisation_id": organisation_id}]}


def invite(federation, case, adviser_id):
    until = (federation.office.context.today + timedelta(days=30)).isoformat()
    body = {"adviser_id": adviser_id, "until": until, "basis": "consent"}
    federation.post(federation.head, f"{case}/invite", **body)


def pair(federation, **helper):
    """Pair a helper with a new family of the county, and return the paths of both records."""
    values = {"name": new_id(), "types": ["illness"], "consent": "self"}
    family = federation.post(
        federation.head, "families", organisation_id=federation.county, **values
    )
    pairing = federation.post(federation.head, "pairings", family_id=family["family_id"], **helper)
    return f"families/{family['family_id']}", f"pairings/{pairing['pairing_id']}"
