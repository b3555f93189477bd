"""Rules for recognising a duplicate record, merging it into the surviving one, and undoing that.

The duplicate keeps its own details, with the status "left". The survivor inherits its teams,
qualifications, interests and opt-outs, but never its roles, contact details or password. An account
also takes the number of its owner's listed record; see people/domain/numbers.py.

A profile is ``by_name_only`` while it is incomplete. Unless it also came ``from_list``, it is a
walk-in's, entered on site. ``grants`` are staff roles, and ``not_duplicates`` lists the profiles
that were found to be other people. UNVERIFIED stands for no ID document.
"""

from collections import Counter
from collections.abc import Sequence

from services.volunteers.core.people.domain.inheritance import LISTS, get_holdings
from services.volunteers.core.people.domain.volunteers import (
    MAX_TAGS,
    SEXES,
    AlreadyMerged,
    has_document,
)
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.core.teams.domain import MAX_TEAMS, FindDissolved, exceeds_limit
from shared.refusal import Conflict, Forbidden, Invalid
from shared.time.births import is_full_date

MAX_MERGED = 50

REASONS = ("name", "pinyin", "phone", "birth_date", "no_document")
_MAX_ESTIMATE_ERROR_YEARS = 15


class SameProfile(Invalid):
    zh = "请选择两份不同的档案。"
    en = "Select two different profiles."


class OwnMerge(Forbidden):
    zh = "不能合并或拆分自己的档案，请由另一位妇联干部操作。"
    en = "You cannot merge or separate your own profile. Ask another coordinator."


class MergeInactive(Conflict):
    zh = "{number}已停用或已退出，请先恢复再合并。"
    en = "Volunteer {number} is suspended or has left. Reinstate them before merging."


class MergeClosed(Conflict):
    zh = "{number}已注销或已登记去世，不能合并或撤销合并。"
    en = "Volunteer {number} was erased or has died, so the profile cannot be merged or separated."


class MergeHasRoles(Conflict):
    zh = "档案{number}担任工作角色或队长，不能并入其他档案。请点“改为保留另一份”，或先撤销其职务。"
    en = (
        "Profile {number} has a role or leads a team, so it cannot be merged away. Select “Keep "
        "the other profile instead”, or remove its roles first."
    )


class GuardianUnchecked(Conflict):
    zh = (
        "{number}的监护人是报名时自行填写的，还没有核实。"
        "请先在其档案的“管理监护人账号”中核实或解除关联，再合并。"
    )
    en = (
        "Nobody has checked the guardian of {number}, who named the child on a sign-up form. "
        "Check or remove that link under “Manage guardian accounts” before merging."
    )


class MergeLosesDocument(Conflict):
    zh = "只有档案{number}登记了证件，须保留这一份。请点“改为保留另一份”。"
    en = (
        "Only profile {number} has an ID document, so it must be kept. Select “Keep the other "
        "profile instead”."
    )


class MergeLosesHours(Conflict):
    zh = "档案{number}只登记了姓名，身份未核实，不能接收时长。请点“改为保留另一份”。"
    en = (
        "Profile {number} has only an unconfirmed name and cannot receive hours. Select “Keep "
        "the other profile instead”."
    )


class DocumentsDiffer(Invalid):
    zh = "两份档案的证件号码不同。请当面核对证件，确认是同一人后勾选此项。"
    en = "The profiles have different ID documents. Check both in person, then confirm this."


class PhoneNotChecked(Invalid):
    zh = (
        "两份档案的手机号不同。合并后，用保留档案的手机号就能看到她今后的全部排班。"
        "请先问清该号码是她本人的，再勾选此项。"
    )
    en = (
        "The phone numbers differ. Whoever holds the kept profile's phone will see all her "
        "coming shifts. Ask the volunteer whether it is hers, then tick this box."
    )


class MergeTooLarge(Conflict):
    zh = "合并后服务队、资格、技能或服务类别将超过{most}项，请先删除多余的项。"
    en = "The merge would exceed {most} teams, qualifications, skills or interests. Remove some."


class TooManyMerges(Conflict):
    zh = "一份档案最多并入{most}份档案。"
    en = "At most {most} profiles can be merged into one."


class NotMerged(Conflict):
    zh = "该档案未被合并，或合并已撤销。"
    en = "This profile is not merged, or the merge has already been undone."


class LaterMergeFirst(Conflict):
    zh = "{number}此后又并入了其他档案，请先撤销那次合并。"
    en = "Volunteer {number} has since been merged into another profile. Undo that merge first."


def opens_to_another_phone(duplicate: Volunteer, survivor: Volunteer) -> bool:
    """Return whether the merge shows the duplicate's shifts to a phone that it does not list."""
    return survivor["phone"] not in (None, duplicate["phone"])


def _check_guardians(first: Volunteer, second: Volunteer) -> None:
    """Keep someone who only named a child from becoming the guardian of that child's profile."""
    for person in (first, second):
        if any(link.get("is_own_word") for link in person.get("guardian_links", ())):
            raise GuardianUnchecked(number=person["number"])


def check_not_closed(*people: Volunteer) -> None:
    """Raise MergeClosed if any of them was erased or has died."""
    for person in people:
        if person.get("closed"):
            raise MergeClosed(number=person["number"])


def check_merge(duplicate: Volunteer, survivor: Volunteer, *, leads_team: bool) -> None:
    """Raise the reason why ``duplicate`` cannot be merged into ``survivor``, if there is one."""
    if duplicate["_id"] == survivor["_id"]:
        raise SameProfile()
    check_not_closed(duplicate, survivor)
    for person, statuses in ((duplicate, ("active", "left")), (survivor, ("active",))):
        if person.get("merged_into"):
            raise AlreadyMerged(number=person["number"])
        if person["status"] not in statuses:
            raise MergeInactive(number=person["number"])
    _check_guardians(duplicate, survivor)
    if duplicate["grants"] or leads_team:
        raise MergeHasRoles(number=duplicate["number"])
    if has_document(duplicate) and not has_document(survivor):
        raise MergeLosesDocument(number=duplicate["number"])
    if survivor.get("by_name_only") and not duplicate.get("by_name_only"):
        raise MergeLosesHours(number=survivor["number"])
    if len(duplicate.get("merged_ids", ())) + len(survivor.get("merged_ids", ())) >= MAX_MERGED:
        raise TooManyMerges(most=MAX_MERGED)


def chain_changes(person: Volunteer, chain: Sequence[str]) -> VolunteerChanges:
    """Return the fields that mark a profile as merged into those in ``chain``, nearest first.

    If A was merged into B and then B into C, A's ``merge_chain`` is [B, C] and its ``merged_into``
    is C. ``merge_targets`` keeps every id that was ever in the chain, even after an undo.
    """
    return {
        "merged_into": chain[-1] if chain else None,
        "merge_chain": list(chain),
        "merge_targets": list(dict.fromkeys([*person.get("merge_targets", ()), *chain])),
    }


def check_size(survivor: Volunteer, find_dissolved: FindDissolved) -> None:
    """Raise MergeTooLarge if the survivor would have too many entries after the merge."""
    counts = Counter(field for field, _ in get_holdings(survivor))
    team_ids = [value for field, value in get_holdings(survivor) if field == "team_ids"]
    if exceeds_limit(team_ids, find_dissolved):
        raise MergeTooLarge(most=MAX_TEAMS)
    if any(counts[field] > MAX_TAGS for field in LISTS if field != "team_ids"):
        raise MergeTooLarge(most=MAX_TAGS)


def duplicate_reasons(first: Volunteer, second: Volunteer) -> list[str]:
    """Return the evidence for two records whose names sound alike, or [] if it is too weak.

    Families share phones and villages share names, so no single match is enough. A walk-in's
    name is written down by ear and their age is estimated.
    """
    if second["_id"] in first.get("not_duplicates", ()):
        return []
    is_estimated = any(
        row.get("by_name_only") and not row.get("from_list") for row in (first, second)
    )
    same_name = first["name"].casefold().split() == second["name"].casefold().split()
    same_phone = bool(first["phone"]) and first["phone"] == second["phone"]
    born = first["birth_date"]
    same_birth = not is_estimated and is_full_date(born) and born == second["birth_date"]
    lacks_document = not (has_document(first) and has_document(second))
    if lacks_document:
        is_plausible = _may_be_one_person(first, second, is_age_estimated=is_estimated)
        is_likely = same_phone or same_birth or (is_plausible and (same_name or is_estimated))
    else:
        # Each record has its own ID document, so two of the three details must agree.
        is_likely = same_name + same_phone + same_birth >= 2
    if not is_likely:
        return []
    # In the order of REASONS. Both names sound alike, so different ones are a "pinyin" match.
    evidence = (same_name, not same_name, same_phone, same_birth, lacks_document)
    return [reason for reason, holds in zip(REASONS, evidence, strict=True) if holds]


def _may_be_one_person(first: Volunteer, second: Volunteer, *, is_age_estimated: bool) -> bool:
    """Check that gender, age and organisation do not contradict each other.

    A record in a town fits a record in one of its villages. Records in two villages do not fit.
    """
    sexes_differ = {first["sex"], second["sex"]} == set(SEXES)
    years = [int(person["birth_date"][:4]) for person in (first, second) if person["birth_date"]]
    years_apart = max(years) - min(years) if years else 0
    max_years_apart = _MAX_ESTIMATE_ERROR_YEARS if is_age_estimated else 1
    upper, lower = sorted((first["organisation_path"], second["organisation_path"]))
    return not sexes_differ and years_apart <= max_years_apart and lower.startswith(upper)


def survivor_rank(person: Volunteer) -> tuple[bool, bool, bool, bool, bool, int, float]:
    """Return a sort key that is higher for the record that is better to keep.

    Earlier criteria outweigh later ones. A longer birth date is more precise (1970-05-01 against
    1970), and the older record wins a tie.
    """
    return (
        person["status"] == "active",
        bool(person["grants"]),
        has_document(person),
        not person.get("by_name_only"),
        bool(person["password_hash"]),
        len(person["birth_date"]),
        -person["created_at"].timestamp(),
    )
