"""A form's numbered rows are all read, or refused."""

import pytest
from marshmallow import Schema, fields
from werkzeug.datastructures import MultiDict

from shared.pages import form_data
from shared.refusal import Invalid

SCHEMA = Schema.from_dict({"rows": fields.List(fields.Nested({"name": fields.String()}))})()


def read_rows(count: int) -> list[dict[str, str]]:
    typed = MultiDict({f"rows.{number}.name": str(number) for number in range(count)})
    return form_data.form_to_json(SCHEMA, typed)["rows"]


def test_no_row_is_dropped() -> None:
    assert read_rows(500) == [{"name": str(number)} for number in range(500)]
    with pytest.raises(Invalid):
        read_rows(501)
