"""The OpenAPI documents are valid, and describe security, bodies and errors."""

import re
import warnings
from typing import Any
from urllib.parse import unquote

import pytest
from openapi_spec_validator import OpenAPIV31SpecValidator

from shared.contracts.catalogue import SERVICES
from shared.web.reference.merging import merge
from shared.web.reference.names import MAIN_JOB
from tests.releases.interfaces import openapi

Plain = dict[str, Any]


@pytest.fixture(scope="module")
def documents() -> dict[str, Plain]:
    """Build the documents. Two schemas with one name fail, since one of them would be renamed."""
    with warnings.catch_warnings():
        warnings.filterwarnings("error", "Multiple schemas resolved to the name")
        return openapi()


@pytest.fixture(scope="module")
def reference(documents: dict[str, Plain]) -> Plain:
    return merge(documents)


def operations_of(document: Plain) -> dict[tuple[str, str], Plain]:
    return {
        (method, path): operation
        for path, item in document["paths"].items()
        for method, operation in item.items()
        if method != "parameters"
    }


def test_the_reference_is_valid(reference: Plain) -> None:
    """It contains each service's document, and the validator also refuses a repeated id."""
    assert [error.message for error in OpenAPIV31SpecValidator(reference).iter_errors()] == []


def test_the_reference_has_every_operation_and_starts_with_the_main_job(
    documents: dict[str, Plain], reference: Plain
) -> None:
    operations = operations_of(reference)
    assert sorted(operations) == sorted(
        key for service in SERVICES for key in operations_of(documents[service])
    )
    ids = [operation["operationId"] for operation in operations.values()]
    assert ids[0] == "post_sessions"
    assert tuple(name for name in ids if name in MAIN_JOB) == MAIN_JOB


def test_schemas_of_one_name_stay_apart(documents: dict[str, Plain], reference: Plain) -> None:
    schemas = reference["components"]["schemas"]
    assert "CodeAnswer" not in schemas
    for service in ("activities", "volunteers"):
        own = documents[service]["components"]["schemas"]["CodeAnswer"]
        assert schemas[f"{service.title()}CodeAnswer"] == own
    code = reference["paths"]["/api/v1/shifts/{shift_id}/code"]["get"]["responses"]["200"]
    assert code["content"]["application/json"]["schema"]["$ref"].endswith("/ActivitiesCodeAnswer")


def test_an_operation_lists_its_own_errors(reference: Plain) -> None:
    paths = reference["paths"]
    assert [*paths["/api/v1/volunteers/terms"]["get"]["responses"]] == ["200", "429", "503"]
    edit = paths["/api/v1/activities/{activity_id}"]["patch"]["responses"]
    assert {"401", "403", "404", "409", "412", "422"} < edit.keys()
    assert "default" not in edit


def test_the_reference_describes_keys_and_webhooks(reference: Plain) -> None:
    roster = reference["paths"]["/api/v1/rosters"]["get"]
    assert roster["security"] == [{"bearer": []}, {"apiKey": []}]
    assert "security" not in reference["paths"]["/api/v1/help-requests"]["get"]
    assert reference["webhooks"]["hours"]["post"]["summary"] == "hours.credited, hours.corrected"


def test_the_opening_steps_link_to_their_operations(reference: Plain) -> None:
    description = reference["info"]["description"]
    links = re.findall(r"\[(GET|POST) (\S+)\]\(#/(\S+)/(\w+)\)", description)
    assert len(links) == description.count("/api/v1/") > 10
    for method, path, tag, name in links:
        operation = reference["paths"][path][method.lower()]
        assert (operation["tags"], operation["operationId"]) == ([unquote(tag)], name)


def test_the_reference_leads_a_program_to_the_roster_by_routes_open_to_keys(
    reference: Plain,
) -> None:
    steps = reference["info"]["description"].partition("with an API key")[2]
    routes = re.findall(r"\[(GET|POST) (\S+)\]", steps)
    operations = [reference["paths"][path][method.lower()] for method, path in routes]
    assert [operation["x-api-key-permission"] for operation in operations] == [
        "activities:write",
        "activities:write",
        "sign-ups:write",
        "attendance:write",
        "rosters:read",
        "hours:read",
    ]
    schemas = reference["components"]["schemas"]
    for name in ("PersonInput", "EntriesInput"):
        fields = schemas[name]["properties"]
        assert {field for field in fields if "description" not in fields[field]} <= {"people"}


def test_the_reference_names_a_stopped_service(documents: dict[str, Plain]) -> None:
    info = merge({name: row for name, row in documents.items() if name != "hours"})["info"]
    assert (info["title"], info["x-missing-services"]) == ("Kindhours API (incomplete)", ["hours"])


def test_public_routes_and_optional_bodies_are_marked(documents: dict[str, Plain]) -> None:
    paths = documents["volunteers"]["paths"]
    assert paths["/api/v1/volunteers/terms"]["get"]["security"] == []
    assert "security" not in paths["/api/v1/volunteers/me"]["get"]
    assert paths["/api/v1/volunteers/enter"]["post"]["description"].startswith(
        "Requires the coordinator role"
    )
    assert paths["/api/v1/sessions"]["post"]["requestBody"]["required"]
    check_in = documents["activities"]["paths"]["/api/v1/check-ins"]["post"]
    assert not check_in["requestBody"]["required"]


def test_errors_are_documented_as_problem_details(documents: dict[str, Plain]) -> None:
    for document in documents.values():
        for response in document["components"]["responses"].values():
            assert [*response["content"]] == ["application/problem+json"]
