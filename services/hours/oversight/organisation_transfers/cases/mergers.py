"""After a merger or dissolution, the successor certifies the hours (民发〔2015〕149号)."""

from typing import Any

from services.hours.oversight.organisation_transfers.domain import (
    CannotHandOver,
    HasSuccessor,
    InACircle,
    ReceiverClosed,
    ToItself,
    final_successor,
)
from shared.cases import (
    CaseChange,
    CaseField,
    CaseType,
    Layout,
    ListColumn,
    OrganisationFields,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.layout import Cell
from shared.contracts.hours_mergers import SuccessorChanged
from shared.contracts.volunteers import LEVELS
from shared.pages import t
from shared.security.auth import Identity


def _prepare_merger(change: CaseChange) -> None:
    """Record a successor. The caller must administer both organisations.

    Raises ToItself, NoSuchOrganisation, OutOfScope, ReceiverClosed, HasSuccessor, InACircle (a
    cycle of successors), CannotHandOver.
    """
    store = change.context.store
    from_id = change.record["from_id"]
    to_id = change.record["to_id"]
    if from_id == to_id:
        raise ToItself(field="to_organisation_id")
    predecessor = store.replicas.known_organisation(from_id, field="from_organisation_id")
    change.by.must_reach("administrator", predecessor["path"])
    successor = store.replicas.known_organisation(to_id, field="to_organisation_id")
    change.by.must_reach("administrator", successor["path"])
    if successor["status"] != "active":
        raise ReceiverClosed
    successors = store.custody.successors(change.session)
    if from_id in successors:
        raise HasSuccessor
    final_id = final_successor(to_id, successors)
    if final_id == from_id:
        raise InACircle
    # A simultaneous merger that would close a circle starts at ``final_id``, so the two conflict.
    store.replicas.lock_organisations([from_id, final_id], change.session)
    change.record |= {"to_path": successor["path"]}
    change.record["decision"] |= {"by": change.by.volunteer_id, "at": change.at}
    if change.record.get("hands_over") and not _can_merge_into(successor, predecessor):
        raise CannotHandOver(field="hands_over")
    _publish_successor(change, to_id)


def _can_merge_into(successor: Record, predecessor: Record) -> bool:
    """Check that the successor can replace the predecessor in the tree."""
    # LEVELS runs from the city downwards, so a greater index is a lower level.
    is_lower = LEVELS.index(successor["level"]) > LEVELS.index(predecessor["level"])
    return not is_lower and not successor["path"].startswith(predecessor["path"])


def _publish_successor(change: CaseChange, successor_id: str | None = None) -> None:
    """Tell the other services to move members, activities and figures to the successor.

    None moves them back. Without ``hands_over``, a merger affects only certificates, and nothing is
    published.
    """
    if change.record.get("hands_over"):
        key = change.record["from_id"]
        revision = change.context.store.custody.count_merger_changes(key, change.session) + 1
        change.publish(
            SuccessorChanged,
            organisation_id=key,
            successor_id=successor_id,
            by=change.by.volunteer_id,
            revision=revision,
        )


def _must_reach_predecessor(record: Record, by: Identity, context: Any) -> None:
    predecessor = context.store.replicas.known_organisation(record["from_id"])
    by.must_reach("administrator", predecessor["path"])


def _describe_extent(merger: Record) -> Cell:
    if merger.get("hands_over"):
        return Cell(t("人员、活动和数据", "People, activities and figures"))
    return Cell(t("只代为出具证明", "Certificates only"))


MERGERS = CaseType(
    "succession",
    ("机构合并承接", "Organisation mergers"),
    "custody",
    noun=("机构合并承接", "merger"),
    fields=(
        CaseField(
            name="from_organisation_id",
            zh="原组织",
            en="old organisation",
            kind="organisation",
            stored_as="from_id",
            hint=("被合并或撤销的村、社区或单位。", "The one that merges or closes."),
        ),
        CaseField(
            name="to_organisation_id",
            zh="承接组织",
            en="successor",
            kind="organisation",
            stored_as="to_id",
            hint=(
                "今后由它为原组织的服务记录出具证明。",
                "It issues the certificates for the old organisation's hours.",
            ),
        ),
        CaseField(
            name="reason",
            zh="理由",
            en="reason",
            hint=(
                "例如：根据区政府批复，两村合并。",
                "For example: the county merged the villages.",
            ),
            minimum=2,
            maximum=500,
            stored_as="decision.reason",
        ),
        CaseField(
            name="hands_over",
            zh="停用原组织并移交志愿者、活动和数据",
            en="close the old organisation and hand over",
            kind="yes",
            required=False,
            blank=False,
            hint=(
                (
                    "志愿者、服务队、下级组织、未开始的活动和本年数据转入承接组织。"
                    "往年数据不变；干部的角色须重新授予。"
                    "家庭档案和求助记录经第二人确认或满7天后交接。"
                ),
                (
                    "Its volunteers, teams, sub-organisations, upcoming activities and this year's "
                    "figures go to the successor. Earlier years stay. Assign staff roles again. "
                    "Families and help requests follow once a second person confirms, or in 7 days."
                ),
            ),
        ),
    ),
    states={"accepted": ("已承接", "In effect"), "revoked": ("已撤销", "Revoked")},
    layout=Layout(
        columns=(
            "from_organisation_id",
            ListColumn("to_organisation_id", note="reason"),
            ListColumn("extent", ("承接内容", "Takes over"), value=_describe_extent),
            "at",
            "status",
        ),
        summary=(
            "村（社区）合并后，由系统管理员在此把原组织的人员和记录交给承接组织。",
            "When villages merge, an administrator hands the old one's records to its successor.",
        ),
        heading=("from_organisation_id",),
        lead=("to_organisation_id", "reason"),
    ),
    transitions=(
        Transition(
            "revoke",
            "撤销",
            "Revoke",
            target="revoked",
            role="administrator",
            guard=_must_reach_predecessor,
            on_apply=_publish_successor,
            inputs=(
                CaseField(
                    name="reason", zh="撤销原因", en="reason for revoking", minimum=2, maximum=500
                ),
            ),
        ),
    ),
    policy=RolePolicy(create_role="administrator"),
    on_create=_prepare_merger,
    discriminator={"kind": "succession"},
    organisation=OrganisationFields("to_id", "to_path"),
    description=(
        "选择被合并的组织，以及接手它的组织。登记有误可以撤销。",
        "Choose the organisation that merges, and the one that takes over. You can revoke this.",
    ),
)
