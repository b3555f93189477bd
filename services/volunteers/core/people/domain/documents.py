"""Validate ID documents, and apply the age rules for registration.

A resident ID number has 17 digits and a check character (GB 11643-1999, ISO 7064 MOD 11-2): a
six-digit district code, the birth date and a sequence number that is odd for men. Only the checksum
and date are validated, because abolished district codes remain on cards.

Ministry of Civil Affairs Order 67, article 5, requires an ID document. Until it is supplied, the
document type is "unverified" and the number holds an external ID or the details of a list's row,
so a repeated import matches the same volunteer.
Self-registration cannot use a placeholder.
"""

import re
import unicodedata
from dataclasses import dataclass, field
from datetime import date

from services.volunteers.core.records.domain.formats import DayInFuture, NoSuchDay, parse_date
from services.volunteers.core.records.domain.types import Guardian
from shared.parsing.identity_numbers import check_character
from shared.refusal import Invalid
from shared.time.births import age_range, birth_span

RESIDENT_CARD = "resident_card"
PASSPORT = "passport"
HK_MACAU_PERMIT = "hk_macau_permit"
TAIWAN_PERMIT = "taiwan_permit"
RESIDENCE_PERMIT = "residence_permit"
FOREIGNER_CARD = "foreigner_card"

_CHINA = "CHN"
_NATIONAL_ID_PATTERN = re.compile(r"\d{17}[\dX]")
_NUMBER_PATTERNS = {
    PASSPORT: re.compile(r"[A-Z0-9]{5,9}"),
    HK_MACAU_PERMIT: re.compile(r"[HM]\d{8}(\d{2})?"),
    TAIWAN_PERMIT: re.compile(r"\d{8}"),
    FOREIGNER_CARD: re.compile(r"[A-Z]{3}\d{12}"),
}
KINDS = (
    RESIDENT_CARD,
    PASSPORT,
    HK_MACAU_PERMIT,
    TAIWAN_PERMIT,
    RESIDENCE_PERMIT,
    FOREIGNER_CARD,
)
# These documents share one range of 18-character numbers and differ by prefix (GB 11643; National
# Immigration Administration notice on the 2023 card, which begins with 9).
_PREFIXES = {
    RESIDENT_CARD: re.compile(r"[1-7]"),
    RESIDENCE_PERMIT: re.compile(r"8[123]"),
    FOREIGNER_CARD: re.compile(r"9"),
}


_FORMAT_HINTS = {
    RESIDENT_CARD: ("18位，最后一位可以是X", "18 characters, the last may be X"),
    PASSPORT: ("5至9位字母或数字", "5 to 9 letters or digits"),
    HK_MACAU_PERMIT: ("H或M加8位或10位数字", "H or M followed by 8 or 10 digits"),
    TAIWAN_PERMIT: ("8位数字", "8 digits"),
    RESIDENCE_PERMIT: ("18位，以81、82或83开头", "18 characters that begin with 81, 82 or 83"),
    FOREIGNER_CARD: (
        "18位、以9开头，或旧版3个字母加12位数字",
        "18 characters that begin with 9, or 3 letters and 12 digits on the older card",
    ),
}

# The kind of a placeholder. It is not in KINDS, so nobody can enter it.
UNVERIFIED = "unverified"


class UnknownDocumentKind(Invalid):
    zh = "证件类型不正确，请选择：{kinds}。"
    en = "Select one of these document types: {kinds}."


class DocumentMisspelt(Invalid):
    zh = "证件号码的格式与所选证件不符：{expected_zh}。请对照证件重新输入。"
    en = (
        "The ID number does not match the format for this document: {expected_en}. Check it "
        "and try again."
    )


class DocumentMistyped(Invalid):
    """Raised when an ID number's check character or embedded birth date is invalid."""

    zh = "证件号码校验不通过，可能有一位输错了，请对照证件重新输入。"
    en = "This ID number is not valid. Check each digit against the document."


class BirthDateDiffers(Invalid):
    zh = "出生日期与证件号码不一致，请检查两者。"
    en = "The date of birth does not match the ID number. Check both."


class SexDiffers(Invalid):
    zh = "性别与证件号码不一致，请检查两者。"
    en = "The gender does not match the ID number. Check both."


@dataclass(frozen=True, slots=True)
class IdentityDocument:
    """A validated ID document. ``number`` is excluded from the repr to keep it out of logs."""

    kind: str
    country: str
    number: str = field(repr=False)

    def key(self) -> str:
        """Return the canonical key used to detect duplicate documents.

        The last two digits of a Hong Kong or Macau permit count renewals and are omitted.

        Stored indexes are hashes of this key, so its format must not change.
        """
        if _NATIONAL_ID_PATTERN.fullmatch(self.number):
            return f"cn18|{self.number}"
        if self.kind == HK_MACAU_PERMIT:
            return f"{self.kind}|{self.number[:9]}"
        return f"{self.kind}|{self.country}|{self.number}"

    def birth_date(self) -> date | None:
        """Return the birth date encoded in the number, if any."""
        return (
            parse_date(self.number[6:14]) if _NATIONAL_ID_PATTERN.fullmatch(self.number) else None
        )

    def sex(self) -> str | None:
        """Return the sex encoded in a GB 11643 number, or None for other documents."""
        if not _NATIONAL_ID_PATTERN.fullmatch(self.number) or self.kind == FOREIGNER_CARD:
            return None
        return "male" if int(self.number[16]) % 2 else "female"


def normalise_number(number: str) -> str:
    """Return a typed number as it is stored: "３３０６ 21-x" becomes "330621X"."""
    return re.sub(r"[\s\-‐-―()]", "", unicodedata.normalize("NFKC", number)).upper()


def parse_document(kind: str, number: str, country: str = "") -> IdentityDocument:
    """Validate a document, normalising full-width digits, case, spaces and hyphens.

    ``country`` (a three-letter ICAO 9303 code) applies only to passports and defaults to CHN.
    Raises UnknownDocumentKind, DocumentMisspelt, DocumentMistyped.
    """
    if kind not in KINDS:
        raise UnknownDocumentKind(field="identity.kind", kinds=", ".join(KINDS))
    normalised = normalise_number(number)
    # A foreigner's card is in both tables: the 2023 card has 18 characters, and the older one 15.
    prefix = _PREFIXES.get(kind)
    if prefix and prefix.match(normalised) and _NATIONAL_ID_PATTERN.fullmatch(normalised):
        _validate_national_id(normalised)
    elif kind not in _NUMBER_PATTERNS or not _NUMBER_PATTERNS[kind].fullmatch(normalised):
        zh, en = _FORMAT_HINTS[kind]
        raise DocumentMisspelt(field="identity.number", expected_zh=zh, expected_en=en)
    return IdentityDocument(kind, _parse_country(kind, country), normalised)


def check_matches_holder(document: IdentityDocument, birth_date: date, sex: str) -> None:
    """Check the birth date and sex against the ID number. Raises BirthDateDiffers, SexDiffers."""
    if document.birth_date() not in (None, birth_date):
        raise BirthDateDiffers(field="birth_date")
    if document.sex() not in (None, sex):
        raise SexDiffers(field="sex")


def _validate_national_id(number: str) -> None:
    if check_character(number[:17]) != number[17]:
        raise DocumentMistyped(field="identity.number")
    try:
        parse_date(number[6:14])
    except NoSuchDay:
        raise DocumentMistyped(field="identity.number") from None


def _parse_country(kind: str, country: str) -> str:
    if kind != PASSPORT:
        return ""
    normalised = unicodedata.normalize("NFKC", country).strip().upper() or _CHINA
    if not re.fullmatch(r"[A-Z]{3}", normalised):
        raise DocumentMisspelt(
            field="identity.country",
            expected_zh="签发国为3个字母的代码，如CHN",
            expected_en="the issuing country must be a three-letter code, such as CHN",
        )
    return normalised


def build_external_key(organisation_id: str, source: str, listed_as: str) -> str:
    """Build the key that identifies a volunteer in another system's list."""
    return f"{organisation_id}|{source}|{listed_as}"


def placeholder_document(key: str) -> IdentityDocument:
    """Return a placeholder document for an external key."""
    return IdentityDocument(UNVERIFIED, "", key)


@dataclass(frozen=True, slots=True)
class AgeLimits:
    """Age limits in full years. Children under ``minimum`` cannot register, those under
    ``guardian`` need a guardian's consent, and those under ``accompanied`` need an adult with them.
    """

    minimum: int = 6
    accompanied: int = 10
    guardian: int = 14


class TooYoung(Invalid):
    zh = "未满{minimum}周岁不能注册为志愿者。"
    en = "Children under {minimum} cannot register as volunteers."


class GuardianNeeded(Invalid):
    zh = "未满{below}周岁须经监护人同意：请填写监护人姓名、关系和电话。"
    en = (
        "Children under {below} need a guardian's consent. Enter the guardian's name, "
        "relationship and phone number."
    )


class CompanionNeeded(Invalid):
    zh = "未满{below}周岁参加活动须由成年人陪同，请确认陪同。"
    en = "Children under {below} must be accompanied. Confirm that an adult will attend with them."


class AgeUnknown(Invalid):
    zh = "无法确定是否年满{age}周岁，请补填完整的出生日期。"
    en = "It is not known whether this person is {age} or over. Enter the full date of birth."


def check_age(
    birth_date: date | str, today: date, guardian: Guardian | None, ages: AgeLimits
) -> None:
    """Validate a birth date, which may be only a month or year, and the guardian.

    Raises DayInFuture, TooYoung, AgeUnknown, GuardianNeeded or CompanionNeeded.

    A month or year gives a range of ages. ``is_under`` holds if all of it is below the limit, and
    ``may_be_under`` if any of it is.
    """
    if birth_span(str(birth_date))[0] > today:
        raise DayInFuture(field="birth_date")
    age = age_range(str(birth_date), today)
    if age.is_under(ages.minimum):
        raise TooYoung(field="birth_date", minimum=ages.minimum)
    if age.may_be_under(ages.minimum):
        raise AgeUnknown(field="birth_date", age=ages.minimum)
    if age.is_under(ages.guardian) and guardian is None:
        raise GuardianNeeded(field="guardian", below=ages.guardian)
    if age.may_be_under(ages.guardian) and guardian is None:
        raise AgeUnknown(field="birth_date", age=ages.guardian)
    if age.may_be_under(ages.accompanied) and not (guardian and guardian["accompanies"]):
        raise CompanionNeeded(field="guardian.accompanies", below=ages.accompanied)


def must_be_accompanied(birth_date: date | str, today: date, ages: AgeLimits) -> bool:
    """Return whether the birth date is that of a child who may need an accompanying adult.

    An unknown birth date, "", gives False.
    """
    return bool(birth_date) and age_range(str(birth_date), today).may_be_under(ages.accompanied)
