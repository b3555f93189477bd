"""Change a branch's settings."""

from dataclasses import replace

from services.volunteers.context import Context
from services.volunteers.core.organisations.store.queries import changed_fields
from services.volunteers.workspace.site.operations import encode_logo
from shared.json_types import JsonDict
from shared.refusal import Forbidden
from shared.replicas.branches import get_administered
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


class ShareSetAbove(Forbidden):
    zh = "每天的短信条数只能由最上级组织的系统管理员调整。"
    en = (
        "Only an administrator of the top organisation can change how many SMS codes an "
        "organisation gets."
    )


def can_set_shares(actor: Identity, context: Context) -> bool:
    return actor.reaches("administrator", context.store.organisations.root()["path"])


def change_branch(branch_id: str, fields: JsonDict, *, actor: Identity, context: Context) -> None:
    """Save the given fields; None or "" inherits again. ``logo`` is a picture's bytes.

    The caller holds the edit lock "site", so that the shares are checked one change at a time.
    Raises NotABranch, OutOfScope, ShareSetAbove, SharesAboveLimit, PhotoTooLarge, NotAPhoto.
    """
    store = context.store
    get_administered(store.database, branch_id, actor)
    before = store.site.get_branch(branch_id)
    if is_retry(before):
        return
    values = {name: None if value == "" else value for name, value in fields.items()}
    if "logo" in values:
        values |= {"logo_version": None} if values["logo"] is None else encode_logo(values["logo"])
    changes = changed_fields(before, values)
    if "sms_code_limit" in changes:
        if not can_set_shares(actor, context):
            raise ShareSetAbove
        if (share := changes["sms_code_limit"] or 0) > (before["sms_code_limit"] or 0):
            budget = store.sms_counts.load_budget()
            replace(budget, fixed={**budget.fixed, branch_id: share}).check()
    if changes:
        store.site.change(before, changes, context.clock())
