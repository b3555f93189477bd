"""A coordinator's task to staff the organisations below her whose families nobody can read.

Only an organisation's own coordinators read its families. Without one, visits fall due unseen.
"""

from collections.abc import Iterator

from services.registers.casework.families.cases.families import FAMILIES
from services.registers.casework.families.cases.policy import local_coordinators
from services.registers.context import Context
from shared.cases import SYSTEM, CaseRepository
from shared.cases.context import Filter
from shared.language.english import agree
from shared.office.tasks import SOON, Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

UNREAD = TaskKind(
    "families_without_coordinator",
    Bilingual("无人负责的家庭", "Families without a coordinator"),
    "/office/grants",
    "heart",
)


def list_unread_family_tasks(by: Identity, *, context: Context) -> Iterator[Task]:
    """Yield one task for all such families. It uses only what a higher level may see of them."""
    families = CaseRepository(FAMILIES, context)
    ids = _without_reader(by, context)
    where: Filter = {"organisation_id": {"$in": ids}, "next_due": {"$lte": context.clock() + SOON}}
    if not ids or not families.exists(where, by=SYSTEM):
        return
    for first in families.page(by=by, where=where, order="due", limit=1)["items"]:
        count = families.count(where, by=by)
        name = context.store.replicas.known_organisation(first["organisation_id"])["name"]
        yield UNREAD.task(
            "",
            t(
                f"{count} 户待走访家庭没有妇联干部负责",
                agree(f"{count} [family|families] to visit [has|have] no coordinator", count),
            ),
            t(f"最早到期的在{name}", f"The first is in {name}"),
            t("须由系统管理员指定妇联干部", "An administrator must appoint one"),
            href=UNREAD.href,
            due=first["next_due"],
        )


def _without_reader(by: Identity, context: Context) -> list[str]:
    """Return the organisations in the caller's reach whose care records nobody reads."""
    replicas = context.store.replicas
    subtree_ids = [row["_id"] for row in replicas.outline(by.paths("coordinator"))]
    unstaffed = replicas.organisations(replicas.without_coordinator(subtree_ids))
    # Another organisation's coordinators may have taken over a closed or merged one.
    return [
        key
        for key, row in unstaffed.items()
        if row["status"] == "active" or not local_coordinators(key, context)
    ]
