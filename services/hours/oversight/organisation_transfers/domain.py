"""Determine a service record's custodian, and the errors of transfers and mergers.

Custody starts with the organisation that recorded the hours. It moves when the volunteer transfers,
or when that organisation merges into a successor.

The *custodian* is the organisation that issues certificates for the hours. If A recorded them, the
volunteer transferred from A to B, and B merged into C, it is C.
"""

from collections.abc import Iterable, Mapping

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class ToItself(Invalid):
    zh = "记录已在该组织，请选择另一个组织。"
    en = "That organisation already holds these records. Choose another organisation."


class ReceiverClosed(Conflict):
    zh = "接收组织已停用。"
    en = "The receiving organisation has closed."


class TransferAsked(Conflict):
    zh = "您已申请转移在该组织的服务记录，请等待答复，或先撤回原申请。"
    en = "A transfer of this organisation's records is already pending."


class NoSuchTransfer(NotFound):
    zh = "未找到该转移申请。"
    en = "Transfer not found."


class TransferDecided(Conflict):
    zh = "这个转移申请已有结果。"
    en = "This transfer has already been decided."


class OwnTransfer(Forbidden):
    zh = "不能处理自己的转移申请，请由另一位妇联干部处理。"
    en = "You cannot review your own transfer. Ask another coordinator."


class CannotHandOver(Conflict):
    zh = "承接组织的层级低于原组织，或是它的下级，只能代为出具证明。请勿勾选“停用原组织并移交”。"
    en = (
        "A successor of a lower level, or under the old organisation, can only certify its records."
    )


class HasSuccessor(Conflict):
    zh = "该组织的记录已由其他组织承接。"
    en = "Another organisation has already taken over these records."


class InACircle(Invalid):
    zh = "两个组织不能互为承接组织，请选择其他组织。"
    en = "Organisations cannot take over each other's records. Choose another successor."


def final_successor(organisation_id: str, successors: Mapping[str, str]) -> str:
    """Return the organisation at the end of a line of successors."""
    while organisation_id in successors:
        organisation_id = successors[organisation_id]
    return organisation_id


def find_custodian(
    recorder: str, transfers: Iterable[tuple[str, str]], successors: Mapping[str, str]
) -> str:
    """Replay a volunteer's accepted transfers, given as (from, to) with the oldest first.

    A transfer moves what its source recorded, and whatever the source keeps at that time.
    """
    custodian = recorder
    for source, receiver in transfers:
        if source in (recorder, custodian) or source in _successor_chain(custodian, successors):
            custodian = receiver
    return final_successor(custodian, successors)


def _successor_chain(organisation_id: str, successors: Mapping[str, str]) -> Iterable[str]:
    while organisation_id in successors:
        organisation_id = successors[organisation_id]
        yield organisation_id
