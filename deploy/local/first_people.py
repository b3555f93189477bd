"""The first tree and accounts of a local run; their passwords are kept with the other secrets."""

import json
import os

from deploy.local import keys
from deploy.local.processes import StartFailed
from deploy.local.show import SignIn
from deploy.local.stack import Stack


def found_first_people(stack: Stack) -> list[SignIn]:
    """Found them unless they are there; returns how they sign in. Raises StartFailed."""
    secrets = keys.keys_of(stack.folder)
    passwords = json.dumps({role: secrets[f"FIRST_{role}"] for role in keys.FIRST_ROLES})
    office = os.environ.get("FIRST_OFFICE", "")
    try:
        printed = stack.run_beside(
            "volunteers", "deploy.first_people", FIRST_PASSWORDS=passwords, FIRST_OFFICE=office
        )
    except StartFailed as error:
        raise StartFailed(str(error).rpartition("\nError: ")[2].strip()) from None
    return [
        SignIn(one["role"], one["name"], one["phone"], one["password"], one["organisation"])
        for one in json.loads(printed)
    ]
