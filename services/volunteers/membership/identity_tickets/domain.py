"""The result of asking for ID numbers, and the refusals."""

from dataclasses import dataclass, field

from services.volunteers.core.records.domain.types import Volunteer
from shared.refusal import Conflict, Invalid, TooMany

GUESSES_A_DAY = 5


@dataclass(frozen=True)
class Release:
    """A ticket, and the people whose numbers it lacks."""

    ticket: str = field(repr=False)
    released: int
    without_number: list[Volunteer]
    out_of_scope_ids: list[str]
    """People whom the caller does not administer. An id that nobody has is treated alike."""


class NoOwnNumber(Conflict):
    zh = "您的资料中还没有证件号码。请带上证件，找妇联干部登记。"
    en = "Your profile has no ID number. Show your ID document to a coordinator, who can add it."


class OwnNumberDiffers(Invalid):
    zh = "号码与您登记的证件号码不一致，请对照证件重新输入。"
    en = "This is not the ID number on your profile. Check each character against your document."


class GuessesUsed(TooMany):
    zh = "证件号码今天已输错{times}次，请明天再试，或找妇联干部开具证明。"
    en = (
        "A wrong ID number was entered {times} times today. "
        "Try again tomorrow, or ask a coordinator to print the certificate."
    )
