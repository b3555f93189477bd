"""Read and change the checklist, which belongs to the top organisation's administrators."""

from collections.abc import Sequence

from services.volunteers.context import Context
from services.volunteers.workspace.today.store import read_people_steps
from shared.office.checklist import Checklist
from shared.security.auth import Identity


def read_checklist(by: Identity, *, context: Context) -> Checklist:
    """Return the stored choices and the steps that records show to be done. Raises OutOfScope."""
    store = context.store
    root = context.store.organisations.root()
    by.must_reach("administrator", root["path"])
    is_open, skipped = store.setup.get_checklist()
    imports = store.earlier_hours.list_imports(None)
    people = read_people_steps(store.database)
    steps = {
        "site": bool(store.site.get()["contact"]),
        "organisations": store.organisations.has_several(),
        "colleagues": people.has_colleagues,
        "people": people.has_volunteers,
        "earlier_hours": any(row["credited_people"] for row in imports),
    }
    return Checklist(
        is_open=is_open,
        skipped=skipped,
        done=[key for key, is_done in steps.items() if is_done],
        root_id=root["_id"],
        pending_import_id=next((row["_id"] for row in imports if row["status"] == "pending"), None),
    )


def change_checklist(
    by: Identity,
    *,
    context: Context,
    is_open: bool | None = None,
    skip: Sequence[str] = (),
    restore: Sequence[str] = (),
) -> None:
    """Hide or show the checklist, and skip or restore steps. Idempotent. Raises OutOfScope."""
    by.must_reach("administrator", context.store.organisations.root()["path"])
    skipped = dict.fromkeys(skip, True) | dict.fromkeys(restore, False)
    context.store.setup.change_checklist(is_open=is_open, skipped=skipped)
