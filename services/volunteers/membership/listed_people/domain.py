"""The rules for a coordinator's statements about people who have shown no document."""

from services.volunteers.core.people.domain.documents import UNVERIFIED, IdentityDocument
from services.volunteers.core.people.domain.volunteers import AlreadyMerged
from services.volunteers.core.records.domain.types import Volunteer
from shared.refusal import Conflict, Forbidden, Invalid

MAX_PEOPLE = 100
"""The most people in one request, and on one page."""


class OwnEntry(Forbidden):
    zh = "这是您自己的现场登记，请另一位妇联干部确认。"
    en = "You cannot confirm your own entry. Ask another coordinator."


class AgeOnRecord(Conflict):
    """Raised when stating that someone is an adult whose profile speaks of her age."""

    zh = "{name}的资料中已有出生日期或监护人，请在其资料中修改出生日期。"
    en = "The profile of {name} has a date of birth or a guardian. Edit the date of birth there."


class DocumentOnRecord(Conflict):
    zh = "此人已登记证件。如需更正，请打开其资料。"
    en = "This person has an ID document by now. To correct it, open their profile."


class DocumentContradictsList(Invalid):
    """Raised when an ID number was probably typed into another person's row."""

    zh = (
        "身份证号中的出生日期或性别与此人的档案不符。请核对是否填错了行；如果是档案有误，"
        "请打开档案，用“更正证件”填写。"
    )
    en = (
        "The date of birth or gender in this ID number differs from the profile. Check the row. "
        "If the profile is wrong, open it and use “Update ID document”."
    )


def check_not_merged(person: Volunteer) -> None:
    """Raise AlreadyMerged if the person's record was merged into another."""
    if person.get("merged_into"):
        raise AlreadyMerged(number=person["number"])


def check_document_fits(person: Volunteer, document: IdentityDocument) -> None:
    """Check that the person is unverified, and that the document fits her sex and birth date.

    An age given on site is an estimate, so it is not compared. Raises DocumentOnRecord,
    DocumentContradictsList.
    """
    if person["identity"]["kind"] != UNVERIFIED:
        raise DocumentOnRecord()
    is_estimate = person.get("by_name_only") and not person.get("from_list")
    born = "" if is_estimate else person["birth_date"]
    if person["sex"] not in ("", document.sex()) or not str(document.birth_date()).startswith(born):
        raise DocumentContradictsList()
