"""The rules of award rounds (评选表彰): eligibility, places and their errors.

Rules only admit or exclude a nominee. Nothing here scores or ranks.

A round (``award``) has at most ``places`` winners, of whom senior officials may make up
``official_share`` per cent.

A round takes nominations from ``starts`` to ``nominate_by``. ``until`` is the day from which a
winning family or group may win again. All are ISO dates. ``approval`` is the reference of the
permit that an official commendation (表彰) needs.
"""

import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from shared.parsing.honour_titles import year_in_title
from shared.parsing.personal_numbers import has_personal_number
from shared.refusal import Conflict, Forbidden, Invalid, NotFound, Refusal
from shared.time.births import age_range

Record = Mapping[str, Any]
# Lowest first: ``_is_prerequisite`` ranks levels by this order.
LEVELS = {
    "village": ("村级", "Village"),
    "town": ("乡镇级", "Town"),
    "county": ("县级", "County"),
    "city": ("市级", "City"),
    "province": ("省级", "Province"),
    "nation": ("国家级", "National"),
}
NOMINEE_TYPES = {
    "person": ("个人", "People"),
    "family": ("家庭", "Families"),
    "group": ("集体", "Groups"),
    "workplace": ("巾帼文明岗", "Women's model workplaces"),
}
PUBLIC_FIELDS = ("name", "workplace", "deeds")
PENDING = ("nominated", "reviewed", "vetted", "on_notice")
"""The states of a nomination that has not been decided."""
ACTIVE = (*PENDING, "awarded")
MAX_NOMINATIONS = 500
MAX_PER_VOLUNTEER = 5
MAX_OPEN_OBJECTIONS = 100
BACKGROUND = ("ethnicity", "political_status", "education", "career")
"""The personal details that only the nomination form needs. They are never published."""
FAMILY_SUFFIX = "家庭"
"""A family is named after one of its members, as in 王小梅家庭."""
# The parts of a title that comparisons ignore: 2024年度, 第五届, or a final 荣誉称号.
_EDITION = re.compile(r"\d{4}(年度?)?|第\w{1,3}届|(荣誉)?称号$")
# The words by which a title names each level, as alternatives of a regular expression.
_LEVEL_WORDS = {
    "village": "村|社区",
    "town": "乡镇|乡|镇|街道",
    "county": "县|区|市|旗",
    "city": "市|州|盟|地区",
    "province": "省|自治区|市",
    "nation": "全国|国家",
}


class HeldHonour(NamedTuple):
    title: str
    level: str | None
    awarded_by: str = ""


class AwardRangeReversed(Invalid):
    zh = "请核对先后：截止日期不能早于开始日期，复核日期不能早于截止日期，年龄上限不能小于下限。"
    en = (
        "Nominations must open before they close, the review must come after that, and the "
        "maximum age cannot be below the minimum."
    )


class ApprovalMissing(Invalid):
    zh = "表彰项目（含巾帼文明岗）须填写批准文号；未经批准的只能开展寻找、揭晓活动。"
    en = "An official commendation, such as a model workplace award, needs an approval number."


class WorkplaceTypeNeeded(Invalid):
    zh = "评选对象请选择“巾帼文明岗”，结果才能计入工作总结。"
    en = "Choose women's model workplaces, so that the work report counts the results."


class WrongNomineeType(Invalid):
    """Raised when a field for people is used for a family or group, or the reverse."""

    zh = "本次评选的对象（个人、家庭或集体）不需要填写此项，请留空。"
    en = "This does not apply to this round's type of nominee. Leave it blank."


class RoundInUse(Conflict):
    zh = "本次评选已有推荐或已授予荣誉，这样修改会与之矛盾。请改回原来的内容。"
    en = "This change conflicts with nominations or awards already made in this round."


class RoundClosed(Conflict):
    zh = "本次评选已结束。请先恢复评选项目，再恢复这条推荐。"
    en = "This round is closed. Restore the round first, and then this nomination."


class RoundRetyped(Conflict):
    zh = "评选对象的类别已修改，这条推荐不再适用。请重新推荐。"
    en = "This round is now open to another type of nominee. Make a new nomination."


class NomineeDisqualified(Conflict):
    zh = "对该推荐对象的异议已成立，不能恢复。"
    en = "An objection to this nominee was upheld, so the nomination cannot be restored."


class NominationsClosed(Conflict):
    zh = "该评选现在不接受推荐（推荐时间：{first:date}至{last:date}）。"
    en = "This round accepts nominations only from {first:date} to {last:date}."


class OutsideRound(Invalid):
    zh = "该组织不在本次评选的范围内。"
    en = "This round does not cover this organisation."


class TooManyNominations(Conflict):
    """Raised when a round, or a nominator without an office role, has reached the limit."""

    zh = "推荐数量已达上限（{limit}份），不能再推荐。"
    en = "The limit of {limit} nominations has been reached."


class NomineeNameDiffers(Invalid):
    zh = "姓名与所选志愿者不一致。请核对，或将姓名留空。"
    en = "This is not the chosen volunteer's name. Check it, or leave it blank."


class AlreadyNominated(Conflict):
    zh = "该对象已被推荐（{number}）。如为同名，请填写出生日期，或在家庭、集体名称中加以区分。"
    en = (
        "This nominee has already been nominated ({number}). For a namesake, enter the dates of "
        "birth, or make the name of the family or group distinct."
    )


class InterestedParty(Forbidden):
    """Raised when the nominee, a member or the nominator tries to decide."""

    zh = "被推荐人和推荐人须回避，请由另一位妇联干部办理。"
    en = "Neither the nominee nor the nominator can decide. Ask another coordinator."


class PrivateNumber(Invalid):
    zh = "此项将在公示中公开，请删去其中的手机号或身份证号。"
    en = "This appears in the public notice. Remove the mobile or ID number from it."


class ConfirmationMissing(Invalid):
    zh = "请核实后勾选此项。"
    en = "Tick this box to confirm."


class PublicationNotConsented(Conflict):
    zh = (
        "被推荐对象还没有同意公开姓名和事迹，不能公示。请其本人点“同意公开”，"
        "或在“更多”中登记书面同意。"
    )
    en = (
        "The nominee has not consented to publication. "
        "Ask them to consent online, or record written consent under More."
    )


class TitleAlreadyHeld(Conflict):
    zh = "该对象已获得同一级别的此项荣誉，不重复授予。"
    en = "The nominee already holds this title at this level."


class PrerequisiteMissing(Conflict):
    zh = "被推荐对象须曾获“{title}”，且级别达到本次评选的要求。"
    en = "The nominee must already hold “{title}” at the required level."


class NomineeAgeUnknown(Conflict):
    """Raised when the round has an age limit that the date of birth is too imprecise to decide."""

    zh = "本次评选有年龄要求，请补填完整的出生日期。"
    en = "This round has an age limit. Add the nominee's full date of birth."


class NomineeAgeOutside(Conflict):
    zh = "被推荐人在推荐截止日为{age}周岁，不符合本次评选的要求。"
    en = "The nominee is {age} on the closing date, which is outside this round's age limits."


class NomineeBirthDateImpossible(Invalid):
    zh = "出生日期不能晚于今天或早于1900年。"
    en = "The date of birth cannot be in the future or before 1900."


class NomineeHoursTooLow(Conflict):
    zh = "本次评选要求服务时长满{hours}小时，被推荐对象尚未达到。"
    en = "Too few hours are on record. This round requires {hours}."


class ServiceSummaryPending(Conflict):
    """Raised while the hours service has not yet supplied the nominee's record."""

    zh = "正在读取被推荐对象的服务时长，请稍后刷新。"
    en = "The service record is being fetched. Refresh the page in a moment."


class AwardNoticeRunning(Conflict):
    zh = "公示至{last:date}（含当天），期满后才能授予荣誉。"
    en = "The public notice runs until the end of {last:date}. You can make the award after that."


class AwardNoticeNotFound(NotFound):
    zh = "该公示不存在或已结束。如有情况反映，请联系主办单位。"
    en = "This notice does not exist or has ended. Contact the office to raise a concern."


class ErasureAwaitsObjection(Conflict):
    zh = "请先处理对该推荐的异议，再删除个人信息。"
    en = "Decide the objections to this nomination before erasing its personal data."


class AwardObjectionOpen(Conflict):
    zh = "还有异议未处理。请先处理异议，再授予荣誉。"
    en = "An objection is still open. It must be decided before the award."


class TooManyAwardObjections(Conflict):
    zh = "对该对象的待处理异议已达{limit}条，请直接联系主办单位。"
    en = "There are already {limit} open objections to this nomination. Contact the office."


class NamesakeSuspended(Conflict):
    """A warning about a nominee who was named without an account."""

    zh = "同名的志愿者{number}已被停用，请核实是否为同一人。"
    en = "Volunteer {number} has this name and is suspended. Check whether it is the same person."


class NoAwardPlaceLeft(Conflict):
    zh = "{places}个名额已满，不能再授予荣誉。"
    en = "No award was made: all places ({places}) have been taken."


class OfficialsShareExceeded(Conflict):
    zh = "获奖的领导干部最多占名额的{share}%，不能再授予领导干部。"
    en = "No award was made: officials can take at most {share}% of the places."


def comparable(text: str) -> str:
    """Reduce a name or title to its letters and digits."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKC", text).casefold()))


def find_round_year(award: Record) -> int:
    """Return the year that a round is for: as stated, as in its title, or in which it opens.

    >>> find_round_year({"title": "三八红旗手", "starts": "2026-12-01"})
    2026
    >>> find_round_year({"title": "2026年度最美家庭", "starts": "2027-01-04"})
    2026
    >>> find_round_year({"title": "2027年度三八红旗手", "starts": "2026-12-01"})
    2027
    """
    opens_in = int(award["starts"][:4])
    if f"{opens_in + 1}" in award["title"]:
        suggested = opens_in + 1
    else:
        suggested = year_in_title(award["title"], award["starts"]) or opens_in
    return int(award.get("for_year") or suggested)


def validate_round(award: Record) -> None:
    """Raise if a round's fields contradict each other."""
    for low, high in (("starts", "nominate_by"), ("nominate_by", "until"), ("min_age", "max_age")):
        if None not in (award[low], award[high]) and award[high] < award[low]:
            raise AwardRangeReversed(field=high)
    nominee_type = award["nominee_type"]
    if nominee_type == "person":
        inapplicable_fields = ["until"]
    else:
        inapplicable_fields = ["min_age", "max_age", "official_share"]
    for name in inapplicable_fields:
        if award[name] is not None:
            raise WrongNomineeType(field=name)
    if nominee_type == "group" and "巾帼文明岗" in award["title"]:
        raise WorkplaceTypeNeeded(field="nominee_type")
    if not award["approval"].strip() and (nominee_type == "workplace" or "表彰" in award["title"]):
        raise ApprovalMissing(field="approval")


def check_public_text(nomination: Record) -> None:
    """Raise PrivateNumber if a field that the notice shows has a mobile or ID number."""
    for field in PUBLIC_FIELDS:
        if has_personal_number(unicodedata.normalize("NFKC", nomination[field] or "")):
            raise PrivateNumber(field=field)


def accepts_nominations(award: Record, today: str) -> bool:
    return bool(award["status"] == "open" and award["starts"] <= today <= award["nominate_by"])


def unmet_rules(award: Record, nomination: Record, held: Sequence[HeldHonour]) -> Iterator[Refusal]:
    """Yield every reason why a nomination cannot be published or awarded."""
    if not nomination["has_consent"]:
        yield PublicationNotConsented()
    if not award["allows_repeats"] and any(_is_same_honour(honour, award) for honour in held):
        yield TitleAlreadyHeld()
    if award["prerequisite"] and not any(_is_prerequisite(honour, award) for honour in held):
        yield PrerequisiteMissing(title=award["prerequisite"])
    # The hours service has not yet sent the linked volunteers' totals.
    if nomination["service_ids"] and not nomination["service_as_of"]:
        yield ServiceSummaryPending()
        return
    if (nomination["minutes"] or 0) < (award["min_hours"] or 0) * 60:
        yield NomineeHoursTooLow(hours=award["min_hours"])
    if award["min_age"] or award["max_age"]:
        yield from _unmet_age_limits(award, nomination["birth_date"] or "")


def _unmet_age_limits(award: Record, birth_date: str) -> Iterator[Refusal]:
    """Check the age on the closing date. An incomplete date of birth gives a range of ages.

    With a maximum of 35, a nominee aged 36 or 37 is too old. For one aged 35 or 36, the full date
    of birth is needed.
    """
    age = age_range(birth_date, date.fromisoformat(award["nominate_by"]))
    lowest = award["min_age"] or 0
    highest = award["max_age"] or age.oldest
    if age.oldest < lowest or age.youngest > highest:
        yield NomineeAgeOutside(age=age.label)
    elif age.youngest < lowest or age.oldest > highest:
        yield NomineeAgeUnknown()


def max_officials(award: Record) -> int:
    share = award["official_share"]
    return int(award["places"] * (100 if share is None else share) // 100)


def check_room_for_winners(award: Record, winners: Sequence[Record]) -> None:
    """Raise if the round has no room for all of these winners."""
    if len(winners) > award["places"]:
        raise NoAwardPlaceLeft(places=award["places"])
    if sum(winner["is_official"] for winner in winners) > max_officials(award):
        raise OfficialsShareExceeded(share=award["official_share"])


def _has_title(honour: HeldHonour, title: str, level: str | None) -> bool:
    """Match a title in any year and with any prefix, as in "2024年度县三八红旗手".

    A prefix of the wanted ``title`` is ignored only if it names ``level`` or an area at that level.

    At county level, the wanted 县级三八红旗手 matches a held 三八红旗手 or 青山县三八红旗手. The
    last test removes the level's prefix from one title, and looks for the rest, after any spelling
    of that prefix, at the end of the other. Callers compare the levels themselves.
    """
    held, wanted = (_EDITION.sub("", comparable(text)) for text in (honour.title, title))
    if held.endswith(wanted):
        return True
    if not level:
        return False
    prefix = f"全?(?:{_LEVEL_WORDS[level]})级?"
    return any(
        re.search(prefix + re.escape(re.sub(f"^{prefix}", "", short)) + "$", full)
        for short, full in ((held, wanted), (wanted, held))
    )


def _is_same_honour(honour: HeldHonour, award: Record) -> bool:
    """Compare title and level or, for an honour recorded without a level, the awarding body."""
    same_body = comparable(honour.awarded_by) == comparable(award["awarded_by"])
    same_level = honour.level == award["level"] if honour.level else same_body
    return same_level and _has_title(honour, award["title"], award["level"])


def _is_prerequisite(honour: HeldHonour, award: Record) -> bool:
    # None ranks lowest: an honour without a level suffices only if no level is required.
    ranks = [None, *LEVELS]
    is_high_enough = ranks.index(honour.level) >= ranks.index(award["prerequisite_level"])
    level = award["prerequisite_level"] or honour.level
    return is_high_enough and _has_title(honour, award["prerequisite"], level)
