"""Age rules for registration: minimum age, guardian consent and adult accompaniment."""

from dataclasses import dataclass
from datetime import date

from services.volunteers.domain.dates import DayInFuture
from services.volunteers.domain.records import Guardian
from shared.dates import age_on
from shared.refusal import Invalid


@dataclass(frozen=True, slots=True)
class AgeLimits:
    """Age limits in full years. Children under ``minimum`` cannot register, those under
    ``guardian`` need a guardian's consent, and those under ``accompanied`` need an adult with them.
    """

    minimum: int = 6
    accompanied: int = 10
    guardian: int = 14


class TooYoung(Invalid):
    """Raised when a child is under the minimum age."""

    zh = "未满{minimum}周岁不能注册为志愿者。"
    en = "Children under {minimum} cannot register as volunteers."


class GuardianNeeded(Invalid):
    """Raised when a child registers without a guardian's consent."""

    zh = "未满{below}周岁须经监护人同意：请填写监护人姓名、关系和电话。"
    en = (
        "Children under {below} need a guardian's consent. Enter the guardian's name, "
        "relationship and phone number."
    )


class CompanionNeeded(Invalid):
    """Raised when the guardian has not confirmed that a young child will be accompanied."""

    zh = "未满{below}周岁参加活动须由成年人陪同，请确认陪同。"
    en = "Children under {below} must be accompanied. Confirm that an adult will attend with them."


def check_age(birth_date: date, today: date, guardian: Guardian | None, ages: AgeLimits) -> None:
    """Validate a birth date and guardian against the age limits.

    Raises DayInFuture, TooYoung, GuardianNeeded or CompanionNeeded.
    """
    if birth_date > today:
        raise DayInFuture(field="birth_date")
    age = age_on(birth_date, today)
    if age < ages.minimum:
        raise TooYoung(field="birth_date", minimum=ages.minimum)
    if age < ages.guardian and guardian is None:
        raise GuardianNeeded(field="guardian", below=ages.guardian)
    if age < ages.accompanied and not (guardian and guardian["accompanies"]):
        raise CompanionNeeded(field="guardian.accompanies", below=ages.accompanied)


def must_be_accompanied(birth_date: date, today: date, ages: AgeLimits) -> bool:
    """Return whether the volunteer is young enough to need an accompanying adult."""
    return age_on(birth_date, today) < ages.accompanied
