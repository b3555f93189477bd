"""Describe branches' settings for their administrators."""

from collections.abc import Sequence
from typing import TypedDict

from services.volunteers.context import Context
from services.volunteers.workspace.site.store import empty_branch
from shared.replicas.branches import Branch
from shared.replicas.site import ID, Site, resolve_site
from shared.storage.mongo import Document


class BranchView(TypedDict):
    organisation_id: str
    organisation_name: str
    own: Document
    effective: Site
    sms_codes_a_day: int
    has_own_share: bool
    revision: int


def describe_branches(branches: Sequence[Branch], context: Context) -> list[BranchView]:
    records = context.store.site.get_all()
    budget = context.store.sms_counts.load_budget()
    views = []
    for branch in branches:
        own = records.get(branch.id) or empty_branch(branch.id)
        views.append(
            BranchView(
                organisation_id=branch.id,
                organisation_name=branch.name,
                own=own,
                effective=resolve_site(records[ID], own),
                sms_codes_a_day=budget.share_of(branch.id),
                has_own_share=branch.id in budget.shares,
                revision=own["revision"],
            )
        )
    return views
