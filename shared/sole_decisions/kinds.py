"""The decisions that need a second person, but may be taken alone if the office has nobody else.

A key of ``KINDS`` is stored as ``kind`` in the log. For a case type, it is the collection's name.

Safeguards that protect a person at risk are deliberately missing: clearing a mandatory report,
attesting one's own record check, deciding an objection to one's own nomination, and destroying a
confidential case.
"""

from typing import NamedTuple


class Kind(NamedTuple):
    zh: str
    en: str
    page: str
    """The record's page; ``{}`` stands for its id."""


KINDS = {
    "earlier_hours": Kind("历史时长", "Earlier hours", "/office/people/import-hours/records/{}"),
    "account": Kind("确认账号本人身份", "Account confirmed", "/office/people/{}?tab=account"),
    "qualifications": Kind("本人的资格", "Own qualifications", "/office/people/{}"),
    "guardian_link": Kind("本人的监护关系", "Own guardian link", "/office/people/{}"),
    "own_profile": Kind("本人的重复档案", "Own duplicate profile", "/office/people/{}"),
    "own_role": Kind("兼任妇联干部", "Coordinator's role taken", "/office/people/{}?tab=account"),
    "claim": Kind("本人核对的认领", "Claim checked by oneself", "/office/people/claims/{}"),
    "back_entry": Kind("补录", "Back-entry", "/office/back-entries/{}"),
    "back_entry_batch": Kind("整批补录", "Back-entries", "/office/back-entries/batches/{}"),
    "correction": Kind("更正申请", "Correction", "/office/corrections/{}"),
    "extra_hours": Kind("超限时长", "Extra hours", "/office/approvals/{}"),
    "reversal": Kind("冲销本人的时长", "Own hours reversed", "/office/hours/lines/{}"),
    "certificate": Kind("作废本人的证明", "Own certificate revoked", "/office/hours/certificates"),
    "rule_change": Kind("计时规则变更", "Rule change", "/office/rules/rows/{}"),
    "rule_simulation": Kind("按新规则重算", "Past hours recounted", "/office/rules/trials/{}"),
    "reservation": Kind("本人的兑换", "Own reward", "/office/shop/reservations/{}"),
    "findings": Kind("异常线索", "Anomaly", "/office/findings/{}"),
    "objections": Kind("公示异议", "Objection", "/office/objections/{}"),
    "honours": Kind("本人的荣誉", "Own honour", "/office/records/honours/{}"),
    "trainings": Kind("本人的培训", "Own training", "/office/records/trainings/{}"),
    "star_applications": Kind("本人的星级申请", "Own star request", "/office/hours/stars/{}"),
    "freezes": Kind("时间币解冻", "Wallet unfrozen", "/office/hours/freezes/{}"),
    "custody": Kind("本人的转入申请", "Own transfer", "/office/transfers/{}"),
    "nominations": Kind("评选推荐", "Nomination", "/desk/nominations/{}"),
    "applications": Kind("项目申报", "Project proposal", "/desk/applications/{}"),
    "visits": Kind("本人的走访时长", "Own visit hours", "/desk/visits/{}"),
    "desk_members": Kind("权益岗成员", "Desk member", "/desk/members/{}"),
}
