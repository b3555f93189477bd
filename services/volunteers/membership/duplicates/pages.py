"""Pages for finding, comparing, merging and separating duplicate volunteer records.

The profile in the URL is the duplicate. It is merged ``into`` the survivor, which is kept. No two
profiles share an ID document, so the documents differ whenever the duplicate has one.
"""

from functools import partial
from typing import NamedTuple

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.directory.pages.profile import describe_birth_date, profile_context
from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.people.domain.numbers import predict_number
from services.volunteers.core.people.domain.volunteers import has_document
from services.volunteers.core.people.operations import log_list_access, view_volunteer
from services.volunteers.core.people.pages.labels import document_label, sex_label
from services.volunteers.core.people.pages.lookup import SeveralFound, find_volunteer_id
from services.volunteers.core.people.views import VolunteerSummary, serialise_profile
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.duplicates.domain import SameProfile, opens_to_another_phone
from services.volunteers.membership.duplicates.operations.merge import check_merge, merge_volunteers
from services.volunteers.membership.duplicates.operations.restrictions import closes_powers
from services.volunteers.membership.duplicates.operations.separate import (
    dismiss_duplicate,
    undo_merge,
)
from services.volunteers.membership.duplicates.schemas import (
    MergeInput,
    NotDuplicateInput,
    UnmergeInput,
)
from services.volunteers.membership.duplicates.views import list_duplicates, listed_ids
from shared.contracts.volunteer_background import get_background, word_background
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.words import when
from shared.parsing.identity_numbers import redact
from shared.web import allow, current
from shared.web.problems import language

_PAGE_SIZE = 20
_LIST = "/office/people/duplicates"
_REASONS = {
    "name": Bilingual("同名", "Same name"),
    "pinyin": Bilingual("姓名同音", "Names sound alike"),
    "phone": Bilingual("电话相同", "Same phone"),
    "birth_date": Bilingual("出生日期相同", "Same date of birth"),
    "no_document": Bilingual("缺少证件", "ID missing"),
}


class Comparison(NamedTuple):
    """A detail of the profile to keep and of the duplicate."""

    label: str
    values: tuple[str, str]
    differs: bool


def pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/duplicates and /office/people/{id}/merge."""
    routes = Pages("merge_pages", __name__, url_prefix="/office/people")

    @routes.get("/duplicates")
    @allow("coordinator")
    def show_duplicates() -> Response:
        """List the likely duplicates."""
        cursor = request.args.get("cursor")
        page = list_duplicates(current().paths("coordinator"), cursor, _PAGE_SIZE, context.store)
        log_list_access(listed_ids(page), actor=current(), context=context)
        people = (row for pair in page["items"] for row in (pair["duplicate"], pair["survivor"]))
        return show(
            "duplicates/duplicates.html",
            title=t("重复档案", "Duplicates"),
            results=page,
            reasons=_REASONS,
            first=_LIST if cursor else "",
            offices=organisations_views.get_by_ids(
                context.store, [row["organisation_id"] for row in people]
            ),
        )

    @routes.get("/<string:volunteer_id>/merge")
    @allow("coordinator")
    def compare(volunteer_id: str) -> Response:
        """Find the profile to keep, then compare the two."""
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        if into := request.args.get("into"):
            return _render_comparison(person, into, Form(), context)
        return _render_search(person, context)

    @routes.post("/<string:volunteer_id>/merge")
    @allow("coordinator")
    def merge(volunteer_id: str) -> Response:
        """Merge this profile into the one that is kept."""
        form = Form()
        submit = partial(merge_volunteers, volunteer_id, actor=current(), context=context)
        if form.attempt(lambda: submit(**form.load(MergeInput()))):
            return done(
                f"/office/people/{form.result['merged_into']}",
                "已合并，时长和报名稍后转入。",
                "Merged. Hours and sign-ups will follow in a moment.",
            )
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        return _render_comparison(person, form.value("into"), form, context)

    @routes.post("/<string:volunteer_id>/unmerge")
    @allow("coordinator")
    def unmerge(volunteer_id: str) -> Response:
        """Undo this profile's merge."""
        form = Form()
        submit = partial(undo_merge, volunteer_id, actor=current(), context=context)
        if form.attempt(lambda: submit(**form.load(UnmergeInput()))):
            return done(
                f"/office/people/{volunteer_id}",
                "已撤销合并，时长和报名稍后转回。",
                "Merge undone. Hours and sign-ups will return in a moment.",
            )
        return _render_refusal(volunteer_id, form, t("未能撤销合并", "Merge not undone"))

    @routes.post("/<string:volunteer_id>/not-duplicate")
    @allow("coordinator")
    def not_duplicate(volunteer_id: str) -> Response:
        """Stop suggesting a pair."""
        form = Form()
        submit = partial(dismiss_duplicate, volunteer_id, actor=current(), context=context)
        if form.attempt(lambda: submit(**form.load(NotDuplicateInput()))):
            return done(_LIST, "已标记为不是同一人。", "Marked as different people.")
        return _render_refusal(volunteer_id, form, t("未能保存", "Not saved"))

    return routes


def _render_search(person: Volunteer, context: Context) -> Response:
    """Ask for the other profile, and compare the two once the search finds exactly one."""
    text = request.args.get("q", "").strip()
    candidates = list[VolunteerSummary]()
    form = Form({"q": redact(text)})
    if text and form.attempt(partial(_find_other, person, text, candidates, context)):
        return _render_comparison(person, form.result, Form(), context)
    log_list_access([row["volunteer_id"] for row in candidates], actor=current(), context=context)
    return show(
        "duplicates/merge_search.html",
        title=t("合并档案", "Merge profiles"),
        status=form.status,
        back=(f"/office/people/{person['_id']}", person["name"]),
        person=person,
        form=form,
        candidates=candidates,
    )


def _find_other(
    person: Volunteer, text: str, candidates: list[VolunteerSummary], context: Context
) -> str:
    """Find the other profile. A shared name also matches ``person``, who is left out.

    If several match, fills ``candidates`` in place and raises SeveralFound.
    """
    try:
        other_id = find_volunteer_id(text, "q", candidates, context)
    except SeveralFound:
        candidates[:] = [row for row in candidates if row["volunteer_id"] != person["_id"]]
        raise
    if other_id == person["_id"]:
        raise SameProfile(field="q")
    return other_id


def _render_comparison(duplicate: Volunteer, into: str, form: Form, context: Context) -> Response:
    survivor = view_volunteer(into, actor=current(), context=context)
    # The form is never shown. It only catches the reason why the merge would be refused.
    check = Form()
    check.attempt(partial(check_merge, duplicate, survivor, current(), context))
    kept, merged = (
        serialise_profile(person, context.settings, context.clock())
        for person in (survivor, duplicate)
    )
    merged_ids = (*survivor.get("merged_ids", ()), *duplicate.get("merged_ids", ()))
    inside = [context.store.people.get(key) for key in merged_ids]
    return show(
        "duplicates/merge.html",
        title=t("合并档案", "Merge profiles"),
        status=form.status,
        back=(_LIST, t("重复档案", "Duplicates")),
        form=form,
        survivor=kept,
        duplicate=merged,
        rows=_compare(survivor, duplicate, context),
        obstacle=check.trouble,
        # The survivor may take the volunteer number of an older record that staff entered.
        kept_number=predict_number(duplicate, survivor, inside),
        documents_differ=has_document(duplicate),
        # Whether the survivor's access to others' data will need a second coordinator's
        # confirmation.
        closes_powers=closes_powers(duplicate, survivor, context.store),
        phones_differ=opens_to_another_phone(duplicate, survivor),
    )


def _compare(survivor: Volunteer, duplicate: Volunteer, context: Context) -> list[Comparison]:
    """Compare the profiles. Only identifying details that both have can differ."""
    # In both results, index 0 is the survivor and index 1 the duplicate.
    identifying, others = zip(
        *(_describe(person, context) for person in (survivor, duplicate)), strict=True
    )
    rows = []
    for label, kept in identifying[0].items():
        values = kept, identifying[1][label]
        rows.append(Comparison(label, values, all(values) and values[0] != values[1]))
    documents = (
        document_label(survivor["identity"]["kind"]),
        document_label(duplicate["identity"]["kind"]),
    )
    if has_document(duplicate) and documents[0] == documents[1]:
        documents = documents[0], documents[1] + t("（号码不同）", " (another number)")
    rows.append(Comparison(t("证件", "ID document"), documents, has_document(duplicate)))
    return rows + [
        Comparison(label, (kept, others[1][label]), False) for label, kept in others[0].items()
    ]


def _describe(person: Volunteer, context: Context) -> tuple[dict[str, str], dict[str, str]]:
    """Return the identifying details and the others, by label."""
    profile = serialise_profile(person, context.settings, context.clock())
    names = profile_context(profile, context)
    join = t("、", ", ").join
    identifying = {
        t("姓名", "Name"): profile["name"],
        t("性别", "Gender"): sex_label(profile["sex"]),
        t("出生日期", "Date of birth"): describe_birth_date(person),
        t("电话", "Phone"): (profile["phone"] or "").removeprefix("+86"),
        t("组织", "Organisation"): names["organisation"],
    }
    return identifying, {
        t("服务队", "Teams"): join(names["teams"]),
        t("资格", "Qualifications"): join(profile["qualifications"]),
        t("基本情况", "Background"): join(
            word_background(get_background(person), language()).values()
        ),
        t("登录密码", "Password"): t("已设置", "Set") if profile["can_sign_in"] else "",
        t("注册时间", "Registered"): when(profile["created_at"]),
    }


def _render_refusal(volunteer_id: str, form: Form, title: str) -> Response:
    back = (f"/office/people/{volunteer_id}", t("志愿者资料", "Profile"))
    return show(
        "duplicates/merge_refused.html", title=title, status=form.status, back=back, form=form
    )
