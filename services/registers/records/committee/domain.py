"""Posts, periods of office, and the fact rows of seats and duties.

A member's ``joined_on`` is set only if she joined after the election. The transitions that end an
office or a term store their date in ``member["left"]["day"]`` and ``term["done"]["day"]``. Dates
are ISO strings, so "9999" stands for no end. A fact row of None deletes the stored one.

``former_posts`` has a member's earlier posts in her term, oldest first, as {post, until}. ``until``
is her first day in the next post.
"""

import re
from collections.abc import Mapping
from datetime import timedelta
from itertools import product
from typing import Any, NamedTuple

from services.registers.core.figures.domain.office_rows import Lines
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.fields import Words
from shared.language.numerals import chinese_numeral
from shared.refusal import Conflict, Invalid

Record = Mapping[str, Any]

POSTS: dict[str, Words] = {
    "chair": ("主席", "Chair"),
    "vice_chair": ("副主席", "Vice-chair"),
    "seconded_vice_chair": ("挂职副主席", "Seconded vice-chair"),
    "part_time_vice_chair": ("兼职副主席", "Part-time vice-chair"),
    "standing_member": ("常委", "Standing committee member"),
    "member": ("执委", "Committee member"),
}
"""The posts on a committee, in the order of a roster."""
DELEGATE: Words = ("代表", "Delegate")
ENTRIES: dict[str, Words] = {"co_opted": ("增补", "Co-opted"), "substitute": ("替补", "Substitute")}
DUTY_KINDS: dict[str, Words] = {
    "visit": ("走访联系", "Visit"),
    "meeting": ("参加会议", "Meeting"),
    "proposal": ("意见建议", "Proposal"),
    "help": ("办实事", "Help given"),
    "other": ("其他", "Other"),
}
MAX_CONTACTS = 100
TERM_NOTICE = timedelta(days=90)
"""Notice given before a term ends."""
PERSONAL_DETAILS: dict[str, str | None] = {
    **dict.fromkeys(("workplace", "ethnicity", "politics", "education", "sector"), ""),
    **dict.fromkeys(("birth_date", "phone", "volunteer_id")),
}
"""The blank values of the details that a member takes into the next term and erasure removes."""

_SYNONYMS = {
    "vice_chair": ("专职副主席",),
    "seconded_vice_chair": ("副主席(挂职)", "副主席(挂)"),
    "part_time_vice_chair": ("副主席(兼职)", "副主席(兼)"),
    "standing_member": ("常务委员", "常委会委员"),
    "member": ("执行委员", "执委会委员", "执行委员会委员", "委员", "Member"),
    "delegate": ("妇女代表", "妇代会代表", *DELEGATE),
}
_BY_LABEL = {
    label.casefold(): key
    for labels in (POSTS, _SYNONYMS)
    for key in labels
    for label in labels[key]
}


class InTheFuture(Invalid):
    zh = "日期不能晚于今天。"
    en = "The date cannot be after today."


class EndsBeforeStart(Invalid):
    zh = "日期须晚于{day:date}。"
    en = "Enter a date after {day:date}."


class OutsideOffice(Invalid):
    zh = "这个日期不在任期内，请核对日期或任职时间。"
    en = "This date is outside the period of office. Check both."


class TermsOverlap(Conflict):
    zh = (
        "该组织已有第{ordinal}届。要开始新的一届，请在名册页点“更多 › 换届”，"
        "届次和日期都要晚于这一届。补录往届的，届次和选举日期都要早于这一届。"
    )
    en = (
        "This organisation already has term {ordinal}. To begin a later one, choose More › Change "
        "of term on the roster. An earlier one needs a lower number and an earlier date."
    )


class TermInUse(Conflict):
    zh = "第{ordinal}届已有履职记录。要作废这一届，请先作废这些记录。"
    en = "Duties have been recorded in term {ordinal}. Void them before you void the term."


class TermVoid(Conflict):
    zh = "该届已作废。"
    en = "This term has been voided."


class OrganisationEnded(Conflict):
    zh = "该组织已合并或停用，不能开始新的一届。"
    en = "This organisation has merged or closed, so it cannot begin a term."


class PostMissing(Invalid):
    zh = "请选择职务，或勾选妇女代表。"
    en = "Choose a post, or tick Delegate."


class JoiningUnclear(Invalid):
    zh = "她从何时起任职？届中加入的，请选择增补或替补并填写日期；否则请勾选“换届时当选”。"
    en = (
        "When did she take office? Enter her mid-term entry and its date, or tick “Elected at the "
        "start of the term”."
    )


class PostUnknown(Invalid):
    zh = "无法识别职务“{text}”。请填写主席、副主席、兼职副主席、挂职副主席、常委、执委或代表。"
    en = "The post “{text}” was not recognised. Enter one such as Chair, Member or Delegate."


class AlreadyOnRoster(Conflict):
    zh = "{name}已在本届名册中。如为同名的另一人，请填写工作单位及职务以便区分。"
    en = "{name} is already on this term's roster. For a namesake, enter her workplace and job."


class NotInOffice(Conflict):
    zh = "勾选的人员中有人已不在任，请刷新后重新勾选。"
    en = "Someone you ticked is no longer in office. Refresh the page and tick again."


class MemberInUse(Conflict):
    zh = "该成员已有履职记录。请先作废这些记录，或改为办理卸免。"
    en = "This member has recorded duties. Void them first, or record that she has left."


class VillageNotBelow(Invalid):
    zh = "只能选择本组织下属且未停用的村（社区）。"
    en = "Choose active villages below this organisation."


class MemberOutOfOffice(Conflict):
    zh = "这位执委或代表已不在任，不能再修改她联系的志愿者。"
    en = "This member is no longer in office, so her list of volunteers cannot be changed."


class ContactOutOfReach(Invalid):
    zh = "名单中第{position}位不是本组织或下级组织的在册志愿者，请核对或删去。"
    en = (
        "Person {position} in the list is not a current volunteer of this organisation or one "
        "below it. Correct or remove the name."
    )


class OwnContact(Invalid):
    zh = "执委或代表不能联系自己，请从名单中删去她本人。"
    en = "A member cannot be her own contact. Remove her name from the list."


class TooManyContacts(Invalid):
    zh = "每人最多联系{limit}名志愿者。"
    en = "A member can have up to {limit} volunteers."


class Seat(NamedTuple):
    post: str | None
    is_delegate: bool


def parse_seat(text: str, field: str = "post") -> Seat:
    """Read posts such as 兼职副主席、代表. Of several, the highest counts. Raises PostUnknown."""
    plain = text.translate(str.maketrans("（）", "()")).casefold()
    # Keep spaces only between English words: 副 主 席 loses them, "committee member" does not.
    plain = re.sub(r"(?<![a-z])\s|\s(?![a-z])", "", plain)
    # 兼 joins two posts in 副主席兼代表, but means part-time in 兼职 and (兼).
    parts = re.split(r"[、,，;；/]|兼(?![职)])", plain)
    keys = {_BY_LABEL.get(part.removeprefix("妇联")) for part in parts if part}
    if None in keys or not keys:
        raise PostUnknown(field=field, text=text[:40])
    return Seat(next((post for post in POSTS if post in keys), None), "delegate" in keys)


def is_post(text: str) -> bool:
    return text.strip().casefold() in _BY_LABEL


def seat_label(member: Record) -> Words:
    labels = [POSTS[member["post"]]] if member["post"] else []
    labels += [DELEGATE] if member["is_delegate"] else []
    return "、".join(zh for zh, _ in labels), ", ".join(en for _, en in labels)


def term_label(ordinal: int) -> Words:
    """Name a term: 第十二届, Term 12."""
    return f"第{chinese_numeral(ordinal)}届", f"Term {ordinal}"


def roster_order(member: Record) -> tuple[int, int]:
    """Sort by post, with mere delegates last, and then in the order of entry."""
    return [*POSTS, None].index(member["post"]), member["position"]


def may_be_same(member: Record, other: Record) -> bool:
    """Check whether two entries have one name, and no detail that distinguishes them."""
    names = {"".join(entry["title"].split()) for entry in (member, other)}
    pairs = [(member[name], other[name]) for name in ("workplace", "phone", "volunteer_id")]
    pairs.append(((member["birth_date"] or "")[:4], (other["birth_date"] or "")[:4]))
    return len(names) == 1 and not any(left and right and left != right for left, right in pairs)


def period_of_office(member: Record, term: Record) -> tuple[str, str | None]:
    """Return the first day in office and, if there is one yet, the first day out of it.

    A committee stays in office after its planned end, until the term is ended.
    """
    since = member["joined_on"] or term["starts"]
    ends = [(member.get("left") or {}).get("day"), member.get("died_on"), ended_on(term)]
    until = min(filter(None, ends), default=None)
    # An end before the start gives an empty period, in which she never holds office.
    return since, until and max(since, until)


def find_post_on(member: Record, day: str) -> str | None:
    """Return the post that she held on a day."""
    posts = (row["post"] for row in member.get("former_posts", ()) if day < row["until"])
    post: str | None = next(posts, member["post"])
    return post


def ended_on(term: Record) -> str | None:
    return term["done"]["day"] if term["status"] == "done" else None


def holds_office(member: Record, day: str) -> bool:
    """Check whether the member was in office on a day."""
    if member["status"] == "void" or member["since"] > day:
        return False
    return not member["until"] or member["until"] > day


def is_counted_in(member: Record, term: Record, today: str) -> bool:
    """Check whether the member is in office today or, in an ended term, was to its end."""
    if last := ended_on(term):
        return bool(member["status"] != "void" and member["since"] < member["until"] == last)
    return holds_office(member, today)


def is_in_office_for(member: Record, duty: Record) -> bool:
    """Check that a duty is within her time in office. Her last day may still have a meeting."""
    return bool(member["since"] <= duty["day"] <= (member["until"] or "9999"))


def is_in_term(term: Record, duty: Record) -> bool:
    return bool(term["starts"] <= duty["day"] <= (ended_on(term) or "9999"))


def can_keep_in_touch(member: Record) -> bool:
    """Check that the member still serves, so that volunteers can be assigned as her contacts."""
    return bool(
        member["status"] == "open" and not member["until"] and member["title"] != ERASED_NAME
    )


def is_within_reach(member: Record, person: Record) -> bool:
    """Check that a volunteer is still in the member's organisation or below it."""
    is_gone = person.get("closed") or person["status"] == "left"
    return not is_gone and member["organisation_id"] in person["organisation_path"].split("/")


def is_duty_of(member: Record, duty: Record) -> bool:
    """Check whether a person's duty falls in this seat. A day of election can be in two terms."""
    if duty["day"] in (member["since"], member["until"]):
        return bool(duty["member_id"] == member["_id"])
    return holds_office(member, duty["day"])


def check_joining(member: Record, term: Record, today: str) -> None:
    """Check the date of a co-option. Raises InTheFuture, OutsideOffice."""
    if day := member["joined_on"]:
        if day > today:
            raise InTheFuture(field="joined_on")
        if day < term["starts"] or day >= (ended_on(term) or "9999"):
            raise OutsideOffice(field="joined_on")


def seat_rows(*members: Record) -> Lines:
    """Build each member's row for her seat on the committee, and that for the delegate's."""
    rows: Lines = {}
    for member, kind in product(members, ("member", "delegate")):
        seat = _limit_to_posts(member) if kind == "member" else member
        is_held = seat["post" if kind == "member" else "is_delegate"]
        key = f"{member['_id']}-{kind}"
        row = _row(seat, "seat", kind, seat["since"]) | {"_id": key}
        row |= {"until": seat["until"]} if seat["until"] else {}
        rows[key] = row if is_held and holds_office(seat, seat["since"]) else None
    return rows


def _limit_to_posts(member: Record) -> Record:
    """Return the member without the time before her first post and after her last."""
    spans = [*member.get("former_posts", ()), {"post": member["post"], "until": None}]
    held = [index for index, span in enumerate(spans) if span["post"]]
    if not held:
        return member
    since = spans[held[0] - 1]["until"] if held[0] else member["since"]
    last = spans[held[-1]]
    until = min(filter(None, (last["until"], member["until"])), default=None)
    return {**member, "post": last["post"], "since": max(since, member["since"]), "until": until}


def duty_rows(duty: Record) -> Lines:
    is_counted = duty["status"] != "void"
    return {duty["_id"]: _row(duty, "duty", duty["kind"], duty["day"]) if is_counted else None}


def _row(record: Record, what: str, kind: str, day: str) -> dict[str, Any]:
    """Build a fact row. Statistics select by ``what`` and ``kind``, and by subtree of ``path``."""
    path = record["organisation_path"]
    return {"_id": record["_id"], "what": what, "kind": kind, "day": day, "path": path, "ids": []}
