"""Office notes, invitations to sign in and a changed volunteer number for a release's data."""

from typing import TypedDict

from tests.browser.sample_office import PASSWORD, SampleOffice
from tests.releases.imports import import_table
from tests.releases.listed_people import find_listed_id

INVITED_NAME = "卫银娣"
NOTE = "周三要接孙子"


class AccountInvitation(TypedDict):
    token: str
    pin: str


def add_noted_people(office: SampleOffice) -> None:
    """Import two people with remarks. One gets an edited note, the other accepts an invitation."""
    table = (
        "姓名,性别,出生日期,手机号,本人同意,备注\n"
        f"{INVITED_NAME},女,1963-04-02,13915780001,是,会越剧\n"
        "尤杏花,女,1965-07-19,13915780002,是,会剪纸"
    )
    import_table(office, "volunteers", "备注.csv", table)
    path = f"/api/v1/volunteers/{find_listed_id(office, INVITED_NAME)}/note"
    office.client.send_ok("PUT", path, {"note": NOTE}, token=office.coordinator.token)
    acceptance = {**invite_to_sign_in(office, "尤杏花"), "new_password": PASSWORD}
    office.client.send_ok("POST", "/api/v1/volunteers/invitations/accept", acceptance)


def invite_to_sign_in(office: SampleOffice, name: str) -> AccountInvitation:
    path = f"volunteers/{find_listed_id(office, name)}/invitation"
    invitation = office.post(path, None, office.coordinator)
    return {"token": invitation["url"].partition("token=")[2], "pin": invitation["pin"]}


def add_changed_number(office: SampleOffice) -> None:
    """Merge a listed record into a later account, which takes the record's number."""
    import_table(
        office, "volunteers", "老名单.csv", "姓名,性别,本人同意\n施阿珍,女,是", adults="true"
    )
    account = office.register_volunteer()
    merge = {
        "into": account.volunteer_id,
        "reason": "名单上用的是小名",
        "documents_checked": True,
        "phone_checked": True,
    }
    path = f"volunteers/{find_listed_id(office, '施阿珍')}/merge"
    office.post(path, merge, office.people["administrator"])
    office.settle()
    profile = office.get(f"volunteers/{account.volunteer_id}", office.coordinator)
    assert profile["number"] != account.number
