"""The OpenAPI documents are valid, and say what the framework cannot know."""

from typing import Any

import pytest
from openapi_spec_validator import OpenAPIV31SpecValidator

from shared.contracts.catalogue import SERVICES
from tests.releases.interfaces import openapi

Plain = dict[str, Any]


@pytest.fixture(scope="module")
def documents() -> dict[str, Plain]:
    return openapi()


@pytest.mark.parametrize("service", SERVICES)
def test_it_is_valid(documents: dict[str, Plain], service: str) -> None:
    found = [error.message for error in OpenAPIV31SpecValidator(documents[service]).iter_errors()]
    assert found == []


def test_who_needs_no_sign_in_and_no_body_is_told(documents: dict[str, Plain]) -> None:
    paths = documents["volunteers"]["paths"]
    assert paths["/api/v1/volunteers/terms"]["get"]["security"] == []
    assert "security" not in paths["/api/v1/volunteers/me"]["get"]
    assert paths["/api/v1/volunteers/enter"]["post"]["description"].startswith(
        "Requires the coordinator role"
    )
    assert paths["/api/v1/sessions"]["post"]["requestBody"]["required"]
    check_in = documents["activities"]["paths"]["/api/v1/check-ins"]["post"]
    assert not check_in["requestBody"]["required"]


def test_a_refusal_is_a_problem(documents: dict[str, Plain]) -> None:
    for document in documents.values():
        for response in document["components"]["responses"].values():
            assert [*response["content"]] == ["application/problem+json"]
