"""Turn the guided tour on when the example is created, and off at its removal or real use."""

import os
from collections.abc import Sequence
from pathlib import Path

from deploy.local.banner import SignIn
from deploy.local.stack import Stack
from deploy.verify.readers import open_databases
from shared.pages.tour_accounts import (
    TourAccount,
    TourKiosk,
    remove_tour,
    write_accounts,
    write_kiosk,
)

_FILE = "tour.json"
_SETTINGS_OF_REAL_USE = ("PUBLIC_URL", "TRUSTED_PROXIES", "MONGO_URI")


def settings(folder: Path) -> dict[str, str]:
    """Return the setting that lets the services offer the tour, unless the run is for real use."""
    if any(map(os.environ.get, _SETTINGS_OF_REAL_USE)):
        return {}
    return {"KINDHOURS_TOUR_FILE": str((folder / _FILE).resolve())}


def enable(stack: Stack, sign_ins: Sequence[SignIn]) -> None:
    database = open_databases(stack.run.mongo_uri).volunteers
    with database.client:
        ids = {person["name"]: person["_id"] for person in database["people"].find({}, ["name"])}
    accounts = [
        TourAccount(sign_in.role, sign_in.name, ids[sign_in.name], sign_in.password)
        for sign_in in sign_ins
    ]
    write_accounts(stack.folder / _FILE, accounts)


def offer_kiosk(folder: Path, kiosk: TourKiosk) -> None:
    write_kiosk(folder / _FILE, kiosk)


def is_enabled(folder: Path) -> bool:
    return (folder / _FILE).exists()


def disable(folder: Path) -> None:
    remove_tour(folder / _FILE)
