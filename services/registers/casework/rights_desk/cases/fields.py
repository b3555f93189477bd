"""The fields that help requests and incidents share: the desk, exclusions and grounds."""

from services.registers.context import Context
from shared.cases import CaseField, Sensitivity
from shared.cases.fields import MAX_MEMBERS, Options
from shared.security.auth import Identity

EXCLUSION_LISTS = ("excluded_people", "excluded_organisations")


REASON = CaseField(name="reason", zh="理由", en="reason", minimum=1, maximum=1000)
EXCLUDED_PERSON = CaseField(name="person_id", zh="人员", en="person", kind="person")
BASIS = CaseField(
    name="basis",
    zh="依据",
    en="grounds for sharing",
    kind="choice",
    radios=True,
    choices={
        "consent": ("当事人已同意", "The person has consented"),
        "safety": ("未经同意：生命安全面临紧急危险", "Without consent: immediate risk to life"),
        "law": ("未经同意：履行法定职责", "Without consent: legal duty"),
    },
)


def desk_options(user: Identity, context: Context) -> Options:
    return [(desk.id, desk.name) for desk in context.store.desks.tree().staffed]


def organisation_options(user: Identity, context: Context) -> Options:
    return context.store.replicas.choices(["/"])


DESK = CaseField(
    name="organisation_id",
    zh="办理单位",
    en="desk",
    kind="organisation",
    required=False,
    blank=None,
    options=desk_options,
    sensitivity=Sensitivity.METADATA,
    hint=(
        "不选则交给本级妇联的权益岗；本级没有的，交给上级。",
        "Leave empty for your own organisation's desk, or else the next one up.",
    ),
)
EXCLUDED_ORGANISATION = CaseField(
    name="organisation_id",
    zh="组织",
    en="organisation",
    kind="organisation",
    options=organisation_options,
)
KEEP_FROM = CaseField(
    name="keep_from",
    zh="需回避人员",
    en="who must not know",
    required=False,
    hint=(
        "此事不能让哪些人知道，请写出全名。其中如有权益岗成员，将看不到这条记录。",
        (
            "Give the full names of people who must not know. A desk member named here will "
            "not see this record."
        ),
    ),
)
EXCLUSION_FIELDS = (
    KEEP_FROM,
    CaseField(
        name="excluded_people",
        zh="回避人员",
        en="excluded people",
        kind="members",
        required=False,
        maximum=MAX_MEMBERS,
        members=(EXCLUDED_PERSON,),
        hint=(
            "所填人员将看不到这条记录，也不会收到通知。保存后不能撤销。",
            (
                "These people cannot see this record, and are not told. Once saved, this is "
                "permanent."
            ),
        ),
    ),
    CaseField(
        name="excluded_organisations",
        zh="回避组织",
        en="excluded organisations",
        kind="members",
        required=False,
        maximum=3,
        members=(EXCLUDED_ORGANISATION,),
        hint=(
            "所选组织及其下级的所有人员都将看不到这条记录。保存后不能撤销。",
            (
                "Nobody in or below the organisation can see this record. Once saved, it is "
                "permanent."
            ),
        ),
    ),
)
