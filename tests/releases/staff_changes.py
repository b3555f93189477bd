"""Hand-overs of a cadre's work and a reorganisation that waits, for a release's data."""

from deploy.county.waiting import wait_for
from tests.browser.sample_office import Person, SampleOffice

CLOSED_UNIT = "纺织厂妇委会"
_ROUTE = "grants/hand-overs"


def add_work_handovers(office: SampleOffice) -> None:
    """Pass a cadre's role and signature to her successor, who then invites the next by a link."""
    administrator = office.people["administrator"]
    unit_id = _add_unit(office, "中心医院妇委会")
    predecessor, successor = office.register_volunteer(), office.register_volunteer()
    _appoint(office, predecessor, unit_id)
    signatories = {"responsible": predecessor.name, "handler": "何静", "contact": "0575-82012339"}
    path = f"/api/v1/certificates/issuers/{unit_id}"
    office.client.send_ok("PUT", path, signatories, token=administrator.token)

    parts = {"parts": ["roles", "charge", "papers"]}
    people = {"predecessor_id": predecessor.volunteer_id, "successor_id": successor.volunteer_id}
    sent = office.post(_ROUTE, parts | people, administrator)
    acceptance = {"hand_over_id": sent["hand_over_id"], "password": successor.password}
    assert office.post(f"{_ROUTE}/accept", acceptance, successor)["status"] == "completed"
    issuer = f"certificates/issuers/{unit_id}"
    wait_for(
        lambda: office.get(issuer, administrator)["responsible"] == successor.name, "the signature"
    )
    office.post(_ROUTE, parts | {"predecessor_id": successor.volunteer_id}, administrator)


def add_held_closure(office: SampleOffice) -> None:
    """Close a unit. Its confidential records wait for a second person's confirmation."""
    administrator = office.people["administrator"]
    path = f"/api/v1/organisations/{_add_unit(office, CLOSED_UNIT)}"
    office.client.send_ok("PATCH", path, {"status": "closed"}, token=administrator.token)
    assert office.get("organisations/holds", administrator)["items"]
    office.settle()


def _add_unit(office: SampleOffice, name: str) -> str:
    unit = {"name": name, "level": "unit", "parent_id": office.coordinator.organisation_id}
    created = office.post("organisations", unit, office.people["administrator"])
    office.settle()
    return str(created["organisation_id"])


def _appoint(office: SampleOffice, person: Person, unit_id: str) -> None:
    grant = {"volunteer_id": person.volunteer_id, "organisation_id": unit_id, "role": "coordinator"}
    office.post("grants", grant, office.people["administrator"])
    office.settle()
