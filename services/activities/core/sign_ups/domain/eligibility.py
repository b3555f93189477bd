"""Eligibility and timing rules for signing up to a shift.

Work must suit a volunteer's age, ability and health (Regulations, article 15), and some work needs
a qualification (article 16). Each activity sets its own limits.

An error's ``for_staff`` is its Chinese and English wording for an organiser who acts for the
volunteer.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta, tzinfo

from services.activities.core.programme.domain.records import Activity, Role, Shift, ShiftBase
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.enrolment import qualifications_on
from services.activities.core.sign_ups.domain.records import SignUp
from shared.contracts.activity_fields import is_withheld
from shared.refusal import Conflict, Forbidden, Invalid, Refusal
from shared.time.births import AgeRange, age_of


class NotOpen(Conflict):
    zh = "此活动目前不接受报名。"
    en = "This activity is not accepting sign-ups."


class OrganisationClosed(Conflict):
    zh = "主办单位已停用，不能再招募。请先启用该单位，或由其他单位重新发布。"
    en = "The organisation is closed. Reopen it, or publish the activity under another one."


class WindowNotOpen(Conflict):
    zh = "报名尚未开始，开始时间：{opens_at:date}。"
    en = "Sign-up opens on {opens_at:date}."


class WindowClosed(Conflict):
    zh = "报名已截止。"
    en = "Sign-up is closed."


class ShiftBegun(Conflict):
    zh = "该场次已经开始，请到现场联系负责人。"
    en = "This shift has started. Speak to the organiser on site."


class ShiftOver(Conflict):
    zh = "该场次已经结束。如需登记到场的人，请用“补录时长”。"
    en = "This shift has ended. To add someone who came, use Record attendance."


class JoiningOff(Conflict):
    zh = "本活动不能自行现场加入。请找现场负责人为您登记。"
    en = "You cannot join this activity yourself at the door. Ask the organiser to add you."


class JoiningNotOpen(Conflict):
    zh = "这个场次现在不能签到。如果您已到场或参加过，请找活动负责人登记。"
    en = "Check-in is not open for this shift. If you are here or took part, ask the organiser."


class NotActive(Forbidden):
    """Raised for volunteers who are suspended or have left."""

    zh = "您的志愿者账号目前不能报名，请联系所属组织。"
    en = "Your volunteer account is not active, so you cannot sign up. Ask your organisation."
    for_staff = (
        "该志愿者的账号已停用或退出，不能报名。",
        "This volunteer's account is not active, so they cannot be signed up.",
    )


class TooYoung(Conflict):
    zh = "活动当天须年满{minimum}岁。"
    en = "You must be at least {minimum} years old on the day."
    for_staff = (
        "活动当天须年满{minimum}岁。",
        "The volunteer must be at least {minimum} years old on the day.",
    )


class TooOld(Conflict):
    zh = "活动当天年龄不能超过{maximum}岁。"
    en = "You must be aged {maximum} or under on the day."
    for_staff = (
        "活动当天年龄不能超过{maximum}岁。",
        "The volunteer must be aged {maximum} or under on the day.",
    )


class AgeUnknown(Conflict):
    zh = "出生日期未登记或不完整，无法确认是否符合年龄要求。请妇联干部确认已成年，或补填出生日期。"
    en = (
        "The date of birth is missing or incomplete, so the age limits cannot be checked. "
        "Ask a coordinator to confirm adulthood or add the date."
    )


class QualificationMissing(Conflict):
    zh = "参加此活动需要资格：{missing}。"
    en = "To take part you must be qualified in: {missing}."
    for_staff = (
        "参加此活动需要资格：{missing}。",
        "The volunteer must be qualified in: {missing}.",
    )


class TeamsOnly(Conflict):
    zh = "此活动仅限指定志愿服务队的队员报名。"
    en = "This activity is only open to members of selected teams."


class ChooseRole(Invalid):
    zh = "此场次有多个岗位，请选择一个。"
    en = "This shift has several roles. Please choose one."


class UnknownRole(Invalid):
    zh = "此场次没有这个岗位。"
    en = "This shift has no such role."


def check_window(activity: Activity, shift: Shift, now: datetime, zone: tzinfo) -> None:
    """Check that sign-up is open. Raises NotOpen, WindowNotOpen, ShiftBegun, WindowClosed."""
    if activity["opens_at"] is not None and now < activity["opens_at"]:
        raise WindowNotOpen(opens_at=format_local_time(activity["opens_at"], zone))
    check_shift_active(activity, shift)
    check_not_started(shift, now)
    if activity["closes_at"] is not None and activity["closes_at"] <= now:
        raise WindowClosed()


def check_walk_in(activity: Activity, shift: Shift, now: datetime, early: timedelta) -> None:
    """Allow walk-ins from ``early`` before the shift starts until it ends.

    They are not allowed sooner because they bypass the sign-up window and waitlist. A walk-in
    recorded offline may be synced after the activity has ended. Raises NotOpen.
    """
    # ``endings`` records that staff ended shifts by hand, which can close the activity before a
    # phone has synced. For such a walk-in, ``now`` is the time when she came.
    was_ended = activity["status"] == "closed" and activity.get("endings")
    if activity["status"] != "ended" and not was_ended:
        check_shift_active(activity, shift)
    if shift["cancelled"] is not None:
        raise NotOpen()
    if not shift["start"] - early <= now < shift["end"]:
        raise NotOpen()


def allows_joining(activity: Activity) -> bool:
    """Return whether volunteers may join at the door, which they never may at a shelter."""
    return not activity.get("is_joining_off") and not is_withheld(activity)


def check_joining(activity: Activity, shift: Shift, now: datetime, opens_at: datetime) -> None:
    """Allow joining at the door while check-in is open. Raises JoiningOff, JoiningNotOpen."""
    if not allows_joining(activity):
        raise JoiningOff()
    is_held = activity["status"] == "published" and shift["cancelled"] is None
    if not (is_held and opens_at <= now < shift["end"]):
        raise JoiningNotOpen()


def check_not_ended(shift: Shift, now: datetime) -> None:
    """Raise ShiftOver if the shift has ended."""
    if shift["end"] <= now:
        raise ShiftOver()


def check_shift_active(activity: Activity, shift: Shift) -> None:
    """Raise NotOpen unless the activity is published and the shift is not cancelled."""
    if activity["status"] != "published" or shift["cancelled"] is not None:
        raise NotOpen()


def check_not_started(shift: Shift, now: datetime) -> None:
    """Raise ShiftBegun if the shift has started."""
    if shift["start"] <= now:
        raise ShiftBegun()


_REQUIREMENTS: dict[type[Refusal], str] = {
    TeamsOnly: "not_in_team",
    TooYoung: "too_young",
    TooOld: "too_old",
    AgeUnknown: "age_unknown",
    QualificationMissing: "qualification_missing",
}


@dataclass(frozen=True, slots=True)
class Requirements:
    """An activity's eligibility requirements, checked whenever a place is granted or reviewed.

    ``row`` is the sign-up being checked; ``youngest`` is the installation's minimum age.
    """

    activity: Activity
    zone: tzinfo
    youngest: int
    dissolved_teams: frozenset[str] = frozenset()  # these stay in their members' records
    clean_texts: Callable[[list[str]], list[str]] = list  # hides protected names in a refusal

    def is_in_team(self, person: VolunteerReplica) -> bool:
        teams = {*self.activity["team_ids"]}
        return not teams or bool((teams - self.dissolved_teams) & {*person["team_ids"]})

    def is_in_dissolved_team(self, person: VolunteerReplica) -> bool:
        """Return whether the volunteer belonged to a required team when it was dissolved."""
        return bool({*self.activity["team_ids"]} & self.dissolved_teams & {*person["team_ids"]})

    def check(self, person: VolunteerReplica, row: SignUp) -> None:
        """Check that the volunteer is active and eligible for this sign-up.

        Raises NotActive, TeamsOnly, TooYoung, TooOld, AgeUnknown, QualificationMissing.
        """
        check_active(person)
        for refusal in self._refusals(person, row):
            if isinstance(refusal, QualificationMissing):
                missing = self.missing_qualifications(person, row)
                raise QualificationMissing(missing=self.clean_texts(missing))
            raise refusal

    def are_met(self, person: VolunteerReplica, row: SignUp) -> bool:
        return person["status"] == "active" and not self.unmet(person, row)

    def unmet(self, person: VolunteerReplica, row: SignUp) -> list[str]:
        """Return the requirements that the volunteer fails, as rosters and events name them."""
        return [_REQUIREMENTS[type(refusal)] for refusal in self._refusals(person, row)]

    def find_refusal(self, person: VolunteerReplica, shift: ShiftBase) -> Refusal | None:
        """Return the first reason why a sign-up for the shift would be refused, if any."""
        if person["status"] != "active":
            return NotActive()
        if not self.is_in_team(person):
            return TeamsOnly()
        return next(self._personal_refusals(person, shift), None)

    def missing_qualifications(self, person: VolunteerReplica, row: SignUp) -> list[str]:
        return self._missing_qualifications(person, self._shift(row))

    def _missing_qualifications(
        self, person: VolunteerReplica, shift: ShiftBase | SignUp
    ) -> list[str]:
        held = qualifications_on(person, shift["start"].astimezone(self.zone).date())
        shown = self.activity["qualifications"]
        typed = self.activity.get("typed_qualifications", shown)
        return [name for name, key in zip(shown, typed, strict=True) if key not in held]

    def _refusals(self, person: VolunteerReplica, row: SignUp) -> Iterator[Refusal]:
        if not self.is_in_team(person) and not is_team_waived(row):
            yield TeamsOnly()
        yield from self._personal_refusals(person, self._shift(row))

    def _personal_refusals(
        self, person: VolunteerReplica, shift: ShiftBase | SignUp
    ) -> Iterator[Refusal]:
        age = _age(shift, person, self.zone)
        minimum = max(self.youngest, self.activity["minimum_age"] or 0)
        maximum = self.activity["maximum_age"]
        if age.is_under(minimum):
            yield TooYoung(minimum=minimum)
        if maximum is not None and age.youngest > maximum:
            yield TooOld(maximum=maximum)
        # An incomplete birth date gives a range, such as 17 to 18, which a limit may divide.
        if age.youngest < minimum <= age.oldest or (
            maximum is not None and age.youngest <= maximum < age.oldest
        ):
            yield AgeUnknown()
        if missing := self._missing_qualifications(person, shift):
            yield QualificationMissing(missing=list(missing))

    def _shift(self, row: SignUp) -> Shift | SignUp:
        """Return the current shift, since the sign-up's copy of its times may be stale."""
        shifts = self.activity["shifts"]
        return next((shift for shift in shifts if shift["shift_id"] == row["shift_id"]), row)


def check_active(person: VolunteerReplica) -> None:
    """Raise NotActive unless the volunteer's status is "active"."""
    if person["status"] != "active":
        raise NotActive()


def is_team_waived(row: SignUp) -> bool:
    """Return whether an organiser admitted the volunteer from outside the activity's teams."""
    # Without the key, assume so for a walk-in and for anybody whom an organiser added. Only the
    # latter has ``word``, which records how she agreed to come. ``marks`` are the roster's flags.
    return bool(row.get("team_waived", "word" in row or "walk_in" in row.get("marks", ())))


def choose_role(shift: Shift, role_id: str | None) -> Role:
    """Return the requested role, or the shift's only role. Raises ChooseRole, UnknownRole."""
    if role_id is None and len(shift["roles"]) > 1:
        raise ChooseRole(field="role_id")
    for role in shift["roles"]:
        if role_id in (None, role["role_id"]):
            return role
    raise UnknownRole(field="role_id")


def initial_flags(
    shift: Shift | SignUp, person: VolunteerReplica, zone: tzinfo, accompanied_below: int
) -> list[str]:
    """Return a new sign-up's roster flags: "accompanied" for whoever may be a young child."""
    return ["accompanied"] if _age(shift, person, zone).may_be_under(accompanied_below) else []


def _age(shift: ShiftBase | SignUp, person: VolunteerReplica, zone: tzinfo) -> AgeRange:
    """Return the volunteer's age on the shift's local date."""
    day = shift["start"].astimezone(zone).date()
    return age_of(person, day)


def format_local_time(moment: datetime, zone: tzinfo) -> str:
    """Format a time in the given zone, such as 2026-05-01 09:00."""
    return moment.astimezone(zone).strftime("%Y-%m-%d %H:%M")
