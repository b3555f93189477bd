"""The county's first records, and the check that holds whatever happens: ``kindhours verify``."""

import re
from unittest.mock import patch

from deploy.verify import bus
from deploy.verify.verifier import verify
from services.volunteers.workspace.site.operations import (
    BootstrapRecords,
    InitialAccount,
    bootstrap_installation,
)
from tests.simulation.cast import Person
from tests.simulation.county import County
from tests.simulation.feature import Feature
from tests.simulation.violations import Violation

feature = Feature()


@feature.setup
def found_county(county):
    """Create the county and its administrator as the set-up page does, and the rest by API."""
    root, administrator = county.organisations[0], county.administrator
    for index, person in enumerate(county.people):
        person.phone = f"139000000{index:02}"
    account = InitialAccount(
        administrator.registration(), root.name, [("administrator", root.name)]
    )
    initial = BootstrapRecords(
        {"name": root.name, "level": root.level, "code": root.code}, [account]
    )
    created = bootstrap_installation(initial, context=county.system.contexts["volunteers"])
    root.id = created.organisations[root.name]["_id"]
    administrator.id, administrator.number = created.people[0]["_id"], created.people[0]["number"]
    for row in county.organisations[1:]:
        body = {"name": row.name, "level": row.level, "code": row.code}
        parent = county.organisation(row.parent)
        created = county.call(administrator, "POST organisations", parent_id=parent.id, **body)
        row.id = created["organisation_id"]
    for person in county.people[1:]:
        register(county, person)
        if person.role:
            body = {
                "role": person.role,
                "organisation_id": county.organisation(person.organisation).id,
            }
            county.call(administrator, "POST grants", volunteer_id=person.id, **body)
        if person.guardian:
            link_mother(county, person)


def link_mother(county: County, child: Person) -> None:
    route, mother = f"POST volunteers/{child.id}/guardians", county.person(child.guardian)
    county.call(county.administrator, route, guardian_id=mother.id)


def register(county: County, person: Person) -> None:
    """Register through the public form, and note the new account's id and number."""
    body = person.registration()
    body |= {"organisation_id": county.organisation(person.organisation).id, "consent_version": "1"}
    if person.guardian:
        mother = county.person(person.guardian)
        body["guardian"] = {
            "name": mother.name,
            "relation": "mother",
            "phone": mother.phone,
            "accompanies": True,
        }
    created = county.call(None, "POST volunteers", **body)
    person.id, person.number = created["volunteer_id"], created["number"]


@feature.check
def verify_passes(county):
    """Run all of ``kindhours verify`` but its two questions to the broker, which ``Bus`` covers."""
    with patch.multiple(bus, check_queues=lambda *_: [], check_dead_letters=lambda *_: []):
        findings = verify(county.db, "").findings
    for finding in findings:
        kind = re.sub(r"\S*\d\S*", "…", finding.what)
        yield Violation("Exact", f"{finding.invariant} {kind}", finding.what)
