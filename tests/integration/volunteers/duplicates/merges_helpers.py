"""Helpers that test_merges.py shares with other test files."""

from services.volunteers.core.registration.operations.walk_ins import register_entered
from shared.ids import new_id


def merge(service, duplicate, survivor, caller="coordinator", **overrides):
    body = {
        "into": survivor,
        "reason": "当面核对",
        "documents_checked": True,
        "phone_checked": True,
        **overrides,
    }
    return service.call("POST", f"/volunteers/{duplicate}/merge", caller, json=body)


def undo(service, duplicate, caller="coordinator"):
    return service.call("POST", f"/volunteers/{duplicate}/unmerge", caller, json={"reason": "有误"})


def walk_in(service, name, **overrides):
    """Record a person who was entered by name, without an identity document; return the id."""
    data = {"volunteer_id": new_id(), "name": name, "sex": "female", "birth_date": "1978-07-01"}
    data |= {
        "phone": None,
        "organisation_id": service.organisation_id("东一镇"),
        "entered_by": new_id(),
    }
    register_entered([data | overrides], context=service.context)
    return data["volunteer_id"]
