"""Create the initial organisations and accounts of a local run, using its stored passwords."""

import json
import os

from deploy.local import keys
from deploy.local.processes import StartFailed
from deploy.local.show import SignIn
from deploy.local.stack import Stack


def found_first_people(stack: Stack) -> list[SignIn]:
    """Create any missing initial accounts and return their credentials. Raises StartFailed."""
    secrets = keys.keys_of(stack.folder)
    passwords = json.dumps({role: secrets[f"FIRST_{role}"] for role in keys.FIRST_ROLES})
    office = os.environ.get("FIRST_OFFICE", "")
    try:
        output = stack.run_beside(
            "volunteers", "deploy.first_people", FIRST_PASSWORDS=passwords, FIRST_OFFICE=office
        )
    except StartFailed as error:
        raise StartFailed(str(error).rpartition("\nError: ")[2].strip()) from None
    return [
        SignIn(
            account["role"],
            account["name"],
            account["phone"],
            account["password"],
            account["organisation"],
        )
        for account in json.loads(output)
    ]
