"""Invalid input gets a problem response that names the field, and never a server error.

``ROUTES`` (access_matrix.py) builds a valid request for each route, which the tests then spoil.
They send it as "root", the top administrator, so that no permission check hides the result.
``quick_first(n, values)`` marks all but the first n values as slow.
"""

import json
from typing import Any

import pytest

from tests.integration.volunteers.access_matrix import ROUTES, Factory
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.samples import quick_first
from tests.unit.volunteers.samples import card, registration_body

BAD_VALUES: tuple[Any, ...] = (
    {"$ne": None},
    {"$gt": ""},
    {"$where": "1"},
    [],
    [[["x"]]],
    {},
    None,
    True,
    0,
    -1,
    1.5,
    1e308,
    10**30,
    "",
    " ",
    "\x00",
    "a\x00b",
    "\ud800",
    "x" * 5000,
    "🙂" * 100,
    "'; drop table people; --",
    "../../etc/passwd",
    "1980-02-30",
    "１８９９－１２－３１",
    "NaN",
)
BODIES = {
    route: entry
    for route, entry in ROUTES.items()
    if route.split(" ")[0] in ("POST", "PATCH", "PUT") and "imports" not in route
}


def as_json(body: Any) -> dict[str, Any]:
    """Encode a body as ASCII JSON, so that lone surrogates can be sent."""
    return {"data": json.dumps(body), "content_type": "application/json"}


def is_handled(response: Any) -> bool:
    """Return whether the response is a success or a 4xx problem with messages."""
    if response.status_code < 400:
        return True
    problem = response.status_code < 500 and response.mimetype == "application/problem+json"
    if not problem or not response.get_json()["detail"]:
        return False
    errors = response.get_json()["errors"] if response.status_code == 422 else []
    return all(error["field"] and error["message"] for error in errors)


@pytest.mark.parametrize("route", quick_first(4, sorted(BODIES)))
def test_bad_value_in_any_body_field_is_handled(
    shared_service: VolunteersService, route: str
) -> None:
    path, request = BODIES[route].make(Factory(shared_service))
    good = request.get("json") or {}
    send = {"method": route.split(" ")[0], "path": path, "as_": "root"}
    for name in good:
        for value in BAD_VALUES:
            response = shared_service.call(**send, **as_json({**good, name: value}))
            assert is_handled(response), (name, value, response.text)
    for body in (*BAD_VALUES, {"unknown": 1}, {**good, "$set": {"status": "active"}}):
        response = shared_service.call(**send, **as_json(body))
        assert is_handled(response), (body, response.text)
    for data in (b"", b"{", b"\xff\xfe", b"[" * 100_000, b'{"a":' * 50_000):
        response = shared_service.call(**send, data=data, content_type="application/json")
        assert is_handled(response), (data[:9], response.text)
    assert shared_service.call(**send, data=b"x=1").status_code < 500


@pytest.mark.parametrize("name", ["identity", "guardian"])
def test_bad_value_in_a_nested_field_is_handled(
    shared_service: VolunteersService, name: str
) -> None:
    inner = {
        "identity": {"kind": "passport", "number": "E12345678", "country": "CHN"},
        "guardian": {"name": "王芳", "relation": "mother", "phone": "13800138000"},
    }[name]
    for field in inner:
        for value in BAD_VALUES:
            body = {
                **registration_body(shared_service.organisation_id("东一镇")),
                name: {**inner, field: value},
            }
            response = shared_service.call("POST", "/volunteers", **as_json(body))
            assert is_handled(response), (field, value, response.text)


@pytest.mark.parametrize(
    "path", quick_first(1, ["/volunteers", "/organisations", "/teams", "/grants"])
)
def test_bad_query_parameter_is_handled(shared_service: VolunteersService, path: str) -> None:
    names = ("q", "number", "phone_tail", "status", "team_id", "organisation_id", "sort", "cursor")
    for name in (*names, "limit", "level", "under", "parent_id", "code", "unknown", "$where"):
        for value in ("", "x" * 300, "[$ne]", "１２", "-1", "a\x00b", "%ff", "1e9", "null", "e30"):
            response = shared_service.call("GET", path, "root", query_string={name: value})
            assert is_handled(response), (name, value, response.text)
        response = shared_service.call("GET", path, "root", query_string={f"{name}[$ne]": "1"})
        assert is_handled(response), (name, response.text)


def test_bad_id_in_a_path_is_handled(shared_service: VolunteersService) -> None:
    for collection in ("volunteers", "organisations", "teams"):
        for name in ("x", "$ne", "a%00b", "0" * 24, "x" * 3000, "%F0%28", "me%2f.."):
            for method, body in (("GET", None), ("PATCH", {"name": "x"})):
                response = shared_service.call(method, f"/{collection}/{name}", "root", json=body)
                assert is_handled(response), (method, collection, name, response.text)


@pytest.mark.parametrize("language", ["zh", "en"])
@pytest.mark.parametrize(
    ("field", "value", "zh", "en"),
    [
        ("name", {"$ne": None}, "应为文字。", "Not a valid string."),
        ("sex", "other", "只能是以下之一：female, male。", "Must be one of: female, male."),
        ("wants_email", "yes", "应为 true 或 false。", "Not a valid boolean."),
        ("email", "nobody", "电子邮箱地址无效。", "Not a valid email address."),
        ("skills", "急救", "应为列表。", "Not a valid list."),
        ("organisation_id", "$ne", "编号无效，应为 24 位十六进制。", "Not a valid id."),
        ("status", "left", "不支持该字段，请删除。", "Unknown field."),
        ("identity.number", 110105194912310021, "应为文字。", "Not a valid string."),
        ("phone", [1], "应为文字。", "Not a valid string."),
    ],
)
def test_validation_messages_are_translated(
    shared_service: VolunteersService, language: str, field: str, value: Any, zh: str, en: str
) -> None:
    body = registration_body(shared_service.organisation_id("东一镇"))
    if "." in field:
        outer, inner = field.split(".")
        body[outer] = {**body[outer], inner: value}
    else:
        body[field] = value
    headers = {"Accept-Language": language}
    response = shared_service.call("POST", "/volunteers", json=body, headers=headers)
    assert response.status_code == 422
    assert response.get_json()["errors"] == [
        {"field": field, "message": zh if language == "zh" else en}
    ]


def test_every_missing_field_is_named_at_once(shared_service: VolunteersService) -> None:
    response = shared_service.call("POST", "/volunteers", json={})
    named = {error["field"] for error in response.get_json()["errors"]}
    assert named == {
        "name", "sex", "birth_date", "identity", "residence_code", "phone", "organisation_id",
        "consent_version", "password",
    }  # fmt: skip


def test_a_huge_body_is_refused(shared_service: VolunteersService) -> None:
    data = json.dumps({"name": "x" * 2_000_000})
    response = shared_service.call(
        "POST", "/volunteers", data=data, content_type="application/json"
    )
    assert response.status_code == 413


def test_full_width_digits_are_read_everywhere(shared_service: VolunteersService) -> None:
    number = card("19800201", sequence=250)
    wide = str.maketrans("0123456789-X", "０１２３４５６７８９－Ｘ")
    response = shared_service.register(
        number=number.translate(wide),
        birth_date="1980-02-01".translate(wide),
        phone="13800138001".translate(wide),
        residence_code="330106".translate(wide),
    )
    assert response.status_code == 201
    stored = shared_service.store.people.get(response.get_json()["volunteer_id"])
    assert (stored["birth_date"], stored["phone"]) == ("1980-02-01", "+8613800138001")
    assert stored["residence_code"] == "330106"


def test_no_query_operator_is_stored(shared_service: VolunteersService) -> None:
    """After the tests above, no stored key begins with a dollar sign."""

    def keys(value: Any) -> set[str]:
        if isinstance(value, dict):
            return set(value) | {key for inner in value.values() for key in keys(inner)}
        if isinstance(value, list):
            return {key for inner in value for key in keys(inner)}
        return set()

    for name in shared_service.store.database.list_collection_names():
        for row in shared_service.store.database[name].find():
            assert not any(key.startswith("$") for key in keys(row))
