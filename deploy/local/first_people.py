"""Create the initial organisations and accounts of a local run, using its stored passwords."""

import json
import os

from deploy.local import keys
from deploy.local.banner import SignIn
from deploy.local.processes import StartFailed
from deploy.local.stack import Stack


def ensure_initial_accounts(stack: Stack) -> list[SignIn]:
    """Create any missing initial accounts and return their credentials. Raises StartFailed."""
    secrets = keys.load_or_generate(stack.folder)
    passwords = json.dumps({role: secrets[f"FIRST_{role}"] for role in keys.FIRST_ROLES})
    office = os.environ.get("FIRST_OFFICE", "")
    try:
        output = stack.fork_module(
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
