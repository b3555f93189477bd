"""Name a place after its federation."""

import re

_FEDERATION = re.compile(r"(?<=..)(妇女联合会|妇联)$")


def place_name(organisation_name: str) -> str:
    """Return the place, not its office: 东河村 for 东河村妇联."""
    return _FEDERATION.sub("", organisation_name)
