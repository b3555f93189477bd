"""Importing volunteers without identity documents from another system.

The ``volunteers`` fixture is an ``ImportClient``: a coordinator of the town ``TOWN`` (幸福镇) who
uploads tables of volunteers. Its ``run_import`` uploads a table, runs the worker and returns the
job. ``FOREIGN`` is the other system's export, and ``MAPPING`` turns its columns into ours.
``counts(job)`` is (state, accepted rows, duplicate rows, refused rows).
"""

from typing import Any

from services.volunteers.core.people.views import serialise_profile
from services.volunteers.membership.profiles.operations.change import change_details
from shared.security.auth import Grant, Identity
from tests.integration.imports.conftest import ImportClient
from tests.integration.imports.lists import TOWN, card, counts
from tests.support.contexts import make_context

MAPPING = """
[fields]
external_id = "{id}"
source = "elsewhere"
name = "{first} {last}"
sex = "{sex}"
birth_date = "{dob}"
phone = "+44{mobile}"
language = "en"
consent = "yes"
[values.sex]
F = "female"
"""
FOREIGN = b"id,first,last,sex,dob,mobile\n7,Ann,Lee,F,1980-02-01,07400123456\n"


def test_volunteers_without_a_document_are_imported_once_as_unverified(
    volunteers: ImportClient, clock: Any
) -> None:
    actor = Identity("c" * 24, "V1", (Grant("administrator", "/"),))
    assert counts(volunteers.run_import(FOREIGN, MAPPING)) == ("done", 1, 0, 0)
    person = volunteers.store.people.collection.find_one({})
    assert serialise_profile(person, volunteers.settings, clock())["identity_kind"] == "unverified"
    assert (person["name"], person["phone"], person["residence_code"]) == (
        "Ann Lee",
        "+447400123456",
        None,
    )
    assert counts(volunteers.run_import(FOREIGN, MAPPING)) == ("done", 0, 1, 0)
    volunteers.store.people.collection.insert_one(
        {"_id": "c" * 24, "number": "1", "status": "active", "grants": [
            {"role": "administrator", "organisation_id": TOWN, "organisation_path": "/"}]}
    )  # fmt: skip
    document = {"identity": {"kind": "resident_card", "number": card(2)}}
    change_details(
        person["_id"],
        document,
        actor=actor,
        context=make_context(store=volunteers.store, settings=volunteers.settings, clock=clock),
    )
    verified = volunteers.store.people.get(person["_id"])
    assert (
        serialise_profile(verified, volunteers.settings, clock())["identity_kind"]
        == "resident_card"
    )
    assert counts(volunteers.run_import(FOREIGN, MAPPING)) == ("done", 0, 1, 0)


def test_an_id_without_its_source_system_identifies_nobody(volunteers: ImportClient) -> None:
    mapping = MAPPING.replace('source = "elsewhere"', "")
    for table in (FOREIGN, FOREIGN.replace(b"Ann", b"May")):
        assert counts(volunteers.run_import(table, mapping)) == ("done", 1, 0, 0)
