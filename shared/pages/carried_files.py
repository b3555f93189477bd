"""Carry a small file from one service's page to another's form, which then submits it as an upload.

Services never call each other, so the browser takes the file along in hidden fields. The receiver
trusts it no more than any file that the user chooses.
"""

from base64 import b64decode, b64encode
from typing import NamedTuple

from flask import request

MAX_BYTES = 600_000  # in Base64, it must fit a form's 1 MB of text
_NAME = "carried_name"
_CONTENT = "carried_content"


class CarriedFile(NamedTuple):
    name: str
    content: bytes

    @property
    def fields(self) -> dict[str, str]:
        """The hidden fields that carry the file."""
        return {_NAME: self.name, _CONTENT: b64encode(self.content).decode()}


def read_carried_file() -> CarriedFile | None:
    """Return the file that the posted form carries, unless there is none or it is damaged."""
    try:
        content = b64decode(request.form.get(_CONTENT, ""), validate=True)
    except ValueError:
        return None
    name = request.form.get(_NAME, "")
    return CarriedFile(name, content) if name and content else None
