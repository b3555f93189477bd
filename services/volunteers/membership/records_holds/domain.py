"""The rule on who may confirm a hold. organisations/domain/holds.py explains holds."""

from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.records.domain.types import Hold, Volunteer
from shared.refusal import Forbidden, NotFound


class UnknownHold(NotFound):
    zh = "没有这项待确认的交接。它可能已经确认、已经到期，或机构调整已撤销。"
    en = "No such hand-over is waiting. It may have been confirmed, run its time or been undone."


class SecondPersonNeeded(Forbidden):
    zh = (
        "须由调整前就在该组织或其上级任职的另一位妇联干部或系统管理员确认。"
        "无人确认的，等待期满后自动交接。"
    )
    en = (
        "Another coordinator or administrator must confirm, who was at or above the organisation "
        "before the change. Otherwise the records pass on when the waiting period ends."
    )


def can_confirm(person: Volunteer, hold: Hold) -> bool:
    """Return whether the person is a second person for this hold.

    A role from after the reorganisation does not count, because its administrator could give it.
    """
    if person["status"] != "active" or hold["by"] in (person["_id"], *person.get("merged_ids", ())):
        return False
    offices = split_path(hold["position"]["path"])
    return any(
        grant["role"] != "organiser"
        and grant["organisation_id"] in offices
        and grant["at"] <= hold["at"]
        for grant in person["grants"]
    )
