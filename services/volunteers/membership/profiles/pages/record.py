"""The view model of a volunteer's record in the office: its header, tabs and details."""

from dataclasses import dataclass
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.directory.pages.profile import describe_birth_date, profile_context
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.domain.roles import needs_second_person
from services.volunteers.core.people.domain.volunteers import (
    awaits_confirmation,
    has_age_on_record,
    lacks_needed_details,
)
from services.volunteers.core.people.pages import labels
from services.volunteers.core.people.pages.badges import Badge, qualification_badge, status_badge
from services.volunteers.core.people.views import Profile, has_closed_powers, serialise_profile
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.claims.views import ClaimSummary, list_for_profile
from services.volunteers.membership.name_choices.operations import has_name_left_off
from services.volunteers.membership.office_notes.operations import Notes, as_coordinator, read_notes
from services.volunteers.membership.profiles.pages.history import (
    HistoryEntry,
    handled_by,
    list_changes,
    list_merges,
)
from services.volunteers.membership.profiles.pages.offers import Offers, list_offers
from shared.contracts.volunteer_background import BACKGROUND_FIELDS, get_background, word_background
from shared.contracts.volunteer_fields import FIELDS
from shared.fields import field_values
from shared.pages import Bilingual, t
from shared.pages.navigation import Link
from shared.pages.words import when
from shared.web import current
from shared.web.problems import language

_UNCONFIRMED_STEPS = {
    "reset": Bilingual("凭验证码重设了密码", "Password reset with a code"),
    "claim": Bilingual("凭验证码认领了记录", "Record claimed with a code"),
    "shared": Bilingual(
        "平时用验证码或微信登录，现在有了管理他人信息的权限，须确认密码由本人掌握",
        "She signs in by code or WeChat, and now has a power. Confirm that the password is hers",
    ),
    "handover": Bilingual("认领或合并了记录", "Record claimed or merged in"),
    "merge": Bilingual("合并了记录", "Record merged in"),
    "factor": Bilingual("关闭了两步验证", "Two-step verification turned off"),
    "opened": Bilingual(
        "曾有人仅凭验证码设置密码，该密码已作废。本人需要账号的，请当面开具登录码",
        "A password set with a code alone was cancelled. If she needs an account, issue a "
        "sign-in code in person",
    ),
    "age": Bilingual("由成年改为未成年", "Birth date changed to a minor's"),
    "phone": Bilingual("修改了手机号", "Phone number changed"),
    "identity": Bilingual("登记或修改了证件号码", "ID number entered or changed"),
}
_TABS = {
    "overview": Bilingual("概览", "Overview"),
    "shifts": Bilingual("场次", "Shifts"),
    "hours": Bilingual("时长", "Hours"),
    "honours": Bilingual("培训与荣誉", "Training and honours"),
    "account": Bilingual("账号与角色", "Account and roles"),
    "history": Bilingual("变更记录", "History"),
}


class Detail(NamedTuple):
    label: str
    value: str


@dataclass(frozen=True, slots=True)
class Record:
    href: str
    person: Profile
    tab: str
    tabs: list[Link]
    badges: list[Badge]
    organisation_path: str  # the names, from the top down
    can: Offers
    is_deleted: bool
    is_closed: bool  # deleted or deceased
    is_left_off: bool  # her name, off shared lists
    has_absorbed: bool  # the latest merge step took in a duplicate
    guardian_count: int
    status_reason: str | None
    document: str
    missing: str  # the details that an incomplete profile lacks
    awaits_confirmation: bool  # an organiser entered the volunteer on site
    is_age_unknown: bool
    is_stated_adult: bool
    password: str  # a label that says whether one is set
    needs_second_person: bool
    unconfirmed: list[Detail]  # the steps to confirm in person
    qualifications: list[Badge]
    volunteering: list[Detail]
    personal: list[Detail]
    background: list[Detail]
    roles: list[Detail]
    history: list[HistoryEntry]
    claims: list[ClaimSummary]  # requests to join an account with a record that staff entered
    notes: Notes | None  # None for a coordinator's own record outside her scope


def build_record(volunteer: Volunteer, tab: str, reader_id: str, context: Context) -> Record:
    """Describe the record with ``tab`` open; an unknown tab opens the overview."""
    profile = serialise_profile(volunteer, context.settings, context.clock())
    names = profile_context(profile, context)
    href = f"/office/people/{volunteer['_id']}"
    is_deleted = "erased_at" in volunteer
    keys = [key for key in _TABS if not (is_deleted and key == "account")]
    tab = tab if tab in keys else "overview"
    history = [
        HistoryEntry(at, "person-lock", f"{step}{t('：', ': ')}{role}", (where, handled_by(by)))
        for step, role, where, by, at in names["role_steps"]
    ]
    if tab == "history" and not is_deleted:
        history = list_changes(profile) + history + list_merges(volunteer, context)
    merges = volunteer.get("merge_history")
    return Record(
        href=href,
        person=profile,
        tab=tab,
        tabs=[Link(f"{href}?tab={key}", str(_TABS[key]), key == tab) for key in keys],
        badges=_list_badges(volunteer, profile, context),
        organisation_path=names["organisation"],
        can=list_offers(volunteer, profile, reader_id, context),
        is_deleted=is_deleted,
        is_closed=bool(volunteer.get("closed")),
        is_left_off=has_name_left_off(volunteer, context.store),
        has_absorbed=bool(merges and merges[-1]["step"] == "absorbed"),
        guardian_count=len(volunteer.get("guardian_links", ())),
        status_reason=profile["standings"][-1]["reason"] if profile["standings"] else None,
        document=names["document"],
        missing=t("、", ", ").join(
            str(labels.MISSING_DETAILS[name]) for name in profile["missing"]
        ),
        awaits_confirmation=awaits_confirmation(volunteer),
        is_age_unknown=not (has_age_on_record(volunteer) or volunteer.get("adult")),
        is_stated_adult=bool(volunteer.get("adult") and not volunteer["birth_date"]),
        password=_describe_password(profile),
        needs_second_person=tab == "account" and needs_second_person(volunteer),
        unconfirmed=_list_unconfirmed(volunteer, context) if tab == "account" else [],
        qualifications=[
            qualification_badge(entry, context.today, dated=True)
            for entry in profile["all_qualifications"]
        ],
        volunteering=_list_volunteering_details(profile, names["teams"]),
        personal=_list_personal_details(volunteer, profile) + _list_statements(volunteer, context),
        background=_list_background(volunteer),
        roles=[Detail(str(role), where) for role, where, _ in names["roles"]],
        claims=_list_claims(volunteer, tab, context),
        notes=_read_notes(volunteer, context),
        history=sorted(history, key=lambda entry: entry.at)[::-1],
    )


def _read_notes(volunteer: Volunteer, context: Context) -> Notes | None:
    may_read = as_coordinator(current())
    if not may_read(volunteer["organisation_path"]):
        return None
    return read_notes(volunteer, may_read, context.store)


def _list_unconfirmed(volunteer: Volunteer, context: Context) -> list[Detail]:
    names = context.store.people.names(evidence.list_participants(volunteer))
    details = []
    if issuer := volunteer.get("provisional_by"):
        label = t("经妇联干部设置了密码", "Password set with a coordinator's help")
        details.append(Detail(label, handled_by(names.get(issuer))))
    for step in evidence.list_steps(volunteer):
        is_by_staff = step["step"] not in ("reset", "claim", "shared", "opened")
        by = f" · {handled_by(names.get(step['by'] or ''))}" if is_by_staff else ""
        details.append(Detail(str(_UNCONFIRMED_STEPS[step["step"]]), when(step["at"]) + by))
    # A profile may record who entered the phone, but no step and no time.
    if evidence.get_editor(volunteer, "phone") and not evidence.has_step(volunteer, "phone"):
        editor = names.get(evidence.get_editor(volunteer, "phone") or "")
        details.append(Detail(str(_UNCONFIRMED_STEPS["phone"]), handled_by(editor)))
    return details


def _list_claims(volunteer: Volunteer, tab: str, context: Context) -> list[ClaimSummary]:
    """Return the claims to decide, which every tab shows, and on History the accepted ones."""
    claims = list_for_profile(volunteer["_id"], current(), context.store)
    return [claim for claim in claims if claim["status"] == "pending" or tab == "history"]


def _list_badges(volunteer: Volunteer, profile: Profile, context: Context) -> list[Badge]:
    if "erased_at" in volunteer:
        return [Badge(t("已注销", "Deleted"), "secondary")]
    if profile["merged_into"]:
        return [Badge(t("已合并", "Merged"), "secondary")]
    if volunteer.get("closed"):
        text = f"{t('已去世', 'Deceased')} {volunteer.get('died_on') or ''}"
        return [Badge(text.strip(), "secondary")]
    badges = [status_badge(profile["status"])]
    if lacks_needed_details(volunteer):
        badges.append(Badge(str(labels.INCOMPLETE), "secondary"))
    elif profile["identity_kind"] == UNVERIFIED and not profile["incomplete"]:
        badges.append(Badge(str(labels.UNVERIFIED), "warning"))
    # Staff helped to set the password, or an unconfirmed step has put her permissions on hold.
    if profile["provisional"] or has_closed_powers(volunteer, context.store):
        badges.append(Badge(t("密码待当面确认", "Password to be confirmed"), "warning"))
    if profile["must_be_accompanied"]:
        badges.append(Badge(t("须有成年人陪同", "Must be accompanied"), "info"))
    return badges


def _list_volunteering_details(profile: Profile, teams: list[str]) -> list[Detail]:
    join = t("、", ", ").join
    details = [
        Detail(t("服务队", "Teams"), join(teams)),
        Detail(
            t("空闲时间", "Usually free"),
            join(str(labels.SLOTS[slot]) for slot in profile["availability"]),
        ),
    ]
    values = field_values(FIELDS, profile)
    for field in FIELDS:
        value = values[field.name]
        text = join(value) if isinstance(value, list) else str(value or "")
        details.append(Detail(t(*field.words), text))
    return details


def _describe_password(profile: Profile) -> str:
    if profile["can_sign_in"]:
        return t("已设密码", "Password set")
    return t("未设密码，需开具登录码", "No password (needs a sign-in code)")


def _list_personal_details(volunteer: Volunteer, profile: Profile) -> list[Detail]:
    details = [
        Detail(t("性别", "Gender"), labels.sex_label(profile["sex"])),
        Detail(t("出生日期", "Date of birth"), describe_birth_date(volunteer)),
        Detail(t("证件", "ID document"), labels.document_label(profile["identity_kind"])),
        Detail(t("语言", "Language"), str(labels.LANGUAGES[profile["language"]])),
        Detail(t("登录", "Sign-in"), _describe_password(profile)),
    ]
    if guardian := profile["guardian"]:
        parts = guardian["name"], labels.RELATIONS[guardian["relation"]], guardian["phone"]
        details.append(Detail(t("监护人", "Guardian"), " · ".join(map(str, parts))))
    return details


def _list_background(volunteer: Volunteer) -> list[Detail]:
    values = word_background(get_background(volunteer), language())
    return [
        Detail(t(*field.words), values.get(name, "")) for name, field in BACKGROUND_FIELDS.items()
    ]


def _list_statements(volunteer: Volunteer, context: Context) -> list[Detail]:
    statements = {
        t("现场登记已确认", "On-site entry confirmed"): volunteer.get("entry_confirmed"),
        t("已确认成年", "Stated to be an adult"): volunteer.get("adult"),
    }
    given = {label: statement for label, statement in statements.items() if statement}
    names = context.store.people.names(row["by"] for row in given.values()) if given else {}
    return [
        Detail(label, f"{when(row['at'])} · {handled_by(names.get(row['by']))}")
        for label, row in given.items()
    ]
