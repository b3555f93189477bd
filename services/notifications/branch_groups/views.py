"""Describe a branch's group, without its key."""

from typing import TypedDict

from services.notifications.channels.domain.channels import group_of
from services.notifications.channels.store.deliveries import Deliveries
from services.notifications.context import Context


class GroupView(TypedDict):
    organisation_id: str
    is_on: bool
    is_failing: bool
    language: str | None
    revision: int


def describe_group(branch_id: str, context: Context) -> GroupView:
    channel = group_of(branch_id)
    record = context.store.sending.get_record(channel)
    return GroupView(
        organisation_id=branch_id,
        is_on="said" in record,
        is_failing="said" in record and Deliveries(context.store.database, channel).is_retrying(),
        language=record.get("said", {}).get("language"),
        revision=record["revision"],
    )
