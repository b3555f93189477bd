"""Bring the example's files and the databases beside them into agreement.

The files say that the example is unfinished, finished or to be removed. They can outlive the
databases that they describe, so the databases decide. Callers hold the folder's lock.
"""

from contextlib import suppress
from pathlib import Path

from deploy.data_folder import contents, removal
from deploy.data_folder.contents import Client
from deploy.example import county, manifest_file, own_work, saved_records, tour
from deploy.example.manifest_file import ExampleManifest
from shared.storage import restore_hold
from shared.storage.format import is_restoring

_MADE_UP_NAMES = [person.name for person in (*county.RESIDENTS, county.FORMER)]


def clear_obsolete_example(folder: Path) -> None:
    """Clear away an unfinished or removed example. Other data in its place stays where it is."""
    manifest = manifest_file.read(folder)
    is_removed = saved_records.is_pending(folder)
    if manifest and manifest.made and not is_removed:
        return
    if manifest is None or _holds_other_data(folder, manifest):
        forget_example(folder)
        return
    removal.discard(folder, "example")
    tour.disable(folder)
    if not is_removed:
        manifest_file.remove(folder)


def make_room_for_restore(folder: Path) -> None:
    """Clear away a trial in which nobody has entered anything. A restore refuses other data."""
    clear_obsolete_example(folder)
    if saved_records.is_pending(folder):
        forget_example(folder)
    elif _holds_only_a_trial(folder):
        removal.discard(folder, "trial")
        forget_example(folder)


def forget_replaced_example(folder: Path, client: Client) -> bool:
    """Remove a finished example's files if the databases are no longer its; return whether so."""
    manifest = manifest_file.read(folder)
    is_replaced = bool(manifest and manifest.made and not _has_example(client, manifest))
    if is_replaced:
        forget_example(folder)
    return is_replaced


def has_people_but_no_example(folder: Path, client: Client) -> bool:
    """Return whether there are people besides the trial accounts, and no example explains them."""
    names = _list_trial_names()
    return manifest_file.read(folder) is None and own_work.has_real_people(client, None, names)


def forget_example(folder: Path) -> None:
    if saved_records.is_pending(folder):
        removal.set_aside(folder, "example", [saved_records.NAME])
    tour.disable(folder)
    manifest_file.remove(folder)


def _has_example(client: Client, manifest: ExampleManifest) -> bool:
    # The initial accounts are no evidence: every trial has them.
    residents = {"_id": {"$in": [*manifest.ids.get("people", ())]}}
    return client.kindhours_volunteers["people"].find_one(residents, ["_id"]) is not None


def _holds_other_data(folder: Path, manifest: ExampleManifest) -> bool:
    """Return whether the databases were restored, or have people whom the files do not explain."""
    if not contents.has_data_files(folder):
        return False
    saved = saved_records.read(folder)["people"] if saved_records.is_pending(folder) else []
    with suppress(contents.Unreadable), contents.open_stopped(folder) as client:
        if _has_example(client, manifest):
            return False
        owner = client[f"kindhours_{restore_hold.OWNER}"]
        strangers = {
            "_id": {"$nin": [person["_id"] for person in saved]},
            "name": {"$nin": [*_MADE_UP_NAMES, *_list_trial_names()]},
        }
        people = client.kindhours_volunteers["people"]
        return bool(is_restoring(owner) or restore_hold.load(owner) or people.find_one(strangers))
    return False  # unreadable databases are set aside, not deleted


def _holds_only_a_trial(folder: Path) -> bool:
    if not contents.has_data_files(folder):
        return False
    manifest = manifest_file.read(folder)
    names = _list_trial_names()
    with suppress(contents.Unreadable), contents.open_stopped(folder) as client:
        return (
            client.kindhours_volunteers["people"].find_one({"name": {"$in": names}}) is not None
            and not own_work.has_real_people(client, manifest, names)
            and not own_work.list_own_work(client, manifest)
        )
    return False


def _list_trial_names() -> list[str]:
    from deploy.first_people import ACCOUNTS  # lazy: it imports the volunteers service

    return [account.name for account in ACCOUNTS]
