"""Sample data: valid identity numbers and registration bodies."""

import itertools
from typing import Any

from shared.parsing.identity_numbers import check_character

_SEQUENCE = itertools.count(1)
PASSWORD = "一把好伞 for rain"


def card(
    birth: str = "19800201",
    sex: str = "female",
    *,
    place: str = "",
    sequence: int | None = None,
) -> str:
    """Return a valid identity number: a new one per call, unless ``sequence`` (0–499) is given.

    A new one never ends in 000, which an import takes for digits that a spreadsheet has lost.
    """
    while sequence is None:
        block, position = divmod(next(_SEQUENCE), 500)
        number = card(birth, sex, place=place or f"33{1000 + block}", sequence=position)
        if not number.endswith("000"):
            return number
    order = sequence * 2 + (sex == "male")
    body = f"{place or '330106'}{birth}{order:03d}"
    return body + check_character(body)


def registration_body(organisation_id: str, **overrides: Any) -> dict[str, Any]:
    """Return a registration body. An override of ``None`` omits the field."""
    sex = overrides.get("sex", "female")
    day = overrides.get("birth_date", "1980-02-01")
    number = overrides.pop("number", None) or card(day.replace("-", ""), sex)
    body = {
        "name": "王小芳",
        "sex": sex,
        "birth_date": day,
        "identity": {"kind": "resident_card", "number": number},
        "residence_code": "330106",
        "phone": f"138{next(_SEQUENCE):08d}",
        "organisation_id": organisation_id,
        "consent_version": "1",
        "password": PASSWORD,
        **overrides,
    }
    return {key: value for key, value in body.items() if value is not None}
