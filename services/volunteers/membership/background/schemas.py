"""The input that both the pages and the API accept."""

from typing import ClassVar

from shared.contracts.volunteer_background import BACKGROUND_FIELDS
from shared.web.schema_fields import patch_field
from shared.web.schemas import Input


class BackgroundInput(Input):
    """The values to change. Null removes one."""

    class Meta(Input.Meta):
        include: ClassVar = {name: patch_field(field) for name, field in BACKGROUND_FIELDS.items()}
