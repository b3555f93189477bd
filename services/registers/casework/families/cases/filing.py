"""Decide where an import files the families of an organisation that has no coordinator.

Nobody can read a record there, so the uploader may file it under her own organisation instead.

``listed`` is the organisation that the sheet names, such as a village. ``own`` is the nearest one
above it that the uploader coordinates, such as the town. ``FILING`` is the key of the question, and
``OWN`` and ``LISTED`` are its answers.
"""

from services.registers.casework.families.cases.policy import (
    is_local_coordinator,
    local_coordinators,
)
from services.registers.context import Context
from shared.imports.questions import Question, answer
from shared.refusal import Invalid
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document

FILING = "families without a coordinator"
OWN = "own"
LISTED = "listed"


class NobodyCouldRead(Invalid):
    zh = "该家庭所在的组织还没有妇联干部账号，导入后无人能查看档案。请选择归入哪个组织。"
    en = "This family's organisation has no coordinator to read it. Choose where to file it."


class Filing:
    """The options of one uploader, looked up once for each organisation."""

    def __init__(self, uploader_id: str, context: Context) -> None:
        self._uploader_id = uploader_id
        self._context = context
        self._own: dict[str, OrganisationReplica | None] = {}
        self._vacant: dict[str, bool] = {}

    def own_organisation(self, listed: OrganisationReplica) -> OrganisationReplica | None:
        """Return the nearest organisation above whose records the uploader reads."""
        if listed["_id"] not in self._own:
            above = reversed(listed["path"].strip("/").split("/")[:-1])
            ids = (
                key for key in above if is_local_coordinator(self._uploader_id, key, self._context)
            )
            key = next(ids, None)
            self._own[listed["_id"]] = (
                self._context.store.replicas.organisation(key) if key else None
            )
        return self._own[listed["_id"]]

    def is_vacant(self, listed: OrganisationReplica) -> bool:
        if listed["_id"] not in self._vacant:
            self._vacant[listed["_id"]] = not local_coordinators(listed["_id"], self._context)
        return self._vacant[listed["_id"]]


def filed_above(
    family: Document, listed: OrganisationReplica, own: OrganisationReplica
) -> Document:
    """Return the family as a record of ``own``, with the listed place in its address."""
    place = listed["name"].removesuffix("妇联")
    address = family["address"] or ""
    address = address if place in address else f"{place} {address}".strip()
    return family | {"organisation_id": own["_id"], "address": address}


def ask_where_to_file(zh_name: str = "本组织", en_name: str = "your organisation") -> Question:
    return Question(
        FILING,
        "有些家庭所在的村（社区）还没有妇联干部账号。家庭档案只有所属组织的妇联干部能查看，归入哪里？",
        "Some villages have no coordinator, and only an organisation's own coordinators can read "
        "its families. Where should theirs be filed?",
        [
            answer(
                FILING,
                OWN,
                f"归入{zh_name}，村名写入住址；您可以查看",
                f"Under {en_name}, with the village in the address; you can read them",
            ),
            answer(
                FILING,
                LISTED,
                "归入各村；只有该村今后的妇联干部能查看",
                "Under the villages; only their future coordinators can read them",
            ),
        ],
    )
