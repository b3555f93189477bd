"""The office pages that commend the ticked volunteers, or print their star certificates.

The year's table and the directory pass the ticks as ``?volunteer_ids=``.
"""

from collections.abc import Iterable, Sequence

from flask import Response, request

from services.hours.benefits.certificate_printing.pages import selected_ids
from services.hours.benefits.commendations import web
from services.hours.benefits.commendations.cases import (
    CommendationRequest,
    commend,
    revoke_commendation,
)
from services.hours.benefits.commendations.schemas import CommendationBody, CommendationRevocation
from services.hours.benefits.commendations.views.papers import (
    clean_terms,
    describe_honour,
    word_name_list,
)
from services.hours.benefits.commendations.views.recipients import (
    find_office,
    load_chosen,
    read_commendation,
    read_star_holders,
)
from services.hours.benefits.recognition.cases.honours import LEVELS
from services.hours.context import Context
from shared.office.hours_table_links import (
    COMMEND_URL,
    COMMENDATIONS_URL,
    STAR_CERTIFICATES_URL,
    year_table_url,
)
from shared.office.listed_people import ADULTS_URL
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.return_urls import quote_local_url
from shared.people.namesakes import Namesakes
from shared.sole_decisions.waivers import is_alone
from shared.storage.mongo import Document
from shared.time.dates import year_in_review, years_to_review
from shared.web import allow, current

_HONOURS = ("/office/records/honours", Bilingual("已获荣誉", "Honours received"))
_STATUSES = {
    "deceased": Bilingual("已去世", "deceased"),
    "suspended": Bilingual("已停用", "suspended"),
    "left": Bilingual("已退出", "has left"),
}


def pages(context: Context) -> Pages:
    """Build the form, a commendation's page, the page of star certificates and their files."""
    routes = Pages("commendations", __name__)

    @routes.route(COMMEND_URL, methods=["GET", "POST"])
    @allow("coordinator")
    def create_commendation() -> Response:
        return _handle_form(context)

    @routes.route(f"{COMMENDATIONS_URL}/<string:commendation_id>", methods=["GET", "POST"])
    @allow("coordinator")
    def show_commendation(commendation_id: str) -> Response:
        return _handle_commendation(commendation_id, context)

    @routes.get(f"{COMMENDATIONS_URL}/<string:commendation_id>.pdf")
    @allow("coordinator")
    def download_certificates(commendation_id: str) -> Response:
        return web.serve_certificates(commendation_id, context)

    @routes.get(f"{COMMENDATIONS_URL}/<string:commendation_id>.docx")
    @allow("coordinator")
    def download_list(commendation_id: str) -> Response:
        return web.serve_name_list(commendation_id, context)

    @routes.get(STAR_CERTIFICATES_URL)
    @allow("coordinator")
    def show_star_holders() -> Response:
        people = load_chosen(selected_ids(), by=current(), context=context)
        holders = read_star_holders(people, by=current(), context=context)
        ids = ",".join(holder.volunteer_id for holder in holders if holder.gets_certificate)
        table_url = year_table_url(_read_year(context))
        return show(
            "commendations/stars.html",
            title=t("星级证书", "Star certificates"),
            back=(table_url, t("年度时长表", "The year's table")),
            holders=holders,
            rare_names=_list_rare_names(row.name for row in holders if row.gets_certificate),
            pdf_url=ids and f"{STAR_CERTIFICATES_URL}.pdf?volunteer_ids={ids}",
            table_url=table_url,
        )

    @routes.get(f"{STAR_CERTIFICATES_URL}.pdf")
    @allow("coordinator")
    def download_star_certificates() -> Response:
        return web.serve_star_certificates(selected_ids(), context)

    return routes


def _list_rare_names(names: Iterable[str]) -> list[str]:
    """Return the names that a certificate cannot print in full."""
    # Import lazily: the fonts and PDF library take 45 MB.
    from services.hours.benefits.certificates.views.pdf_layout import find_unprintable

    listed = list(names)
    rare = find_unprintable("".join(listed))
    return [name for name in listed if rare.intersection(name)]


def _read_year(context: Context) -> int:
    """Return the year of the list that was ticked, or else the year that offices report on."""
    year = request.args.get("for_year", type=int)
    if year and 1950 <= year <= context.today.year:
        return year
    return year_in_review(context.today)


def _handle_form(context: Context) -> Response:
    by = current()
    year = _read_year(context)
    people = load_chosen(selected_ids(), by=by, context=context)
    obstacles = {row["_id"]: text for row in people if (text := _find_obstacle(row, context))}
    offered = [person for person in people if person["_id"] not in obstacles]
    form = Form(
        {
            "volunteer_ids": [person["_id"] for person in offered],
            "title": t("优秀巾帼志愿者", "Outstanding Volunteer"),
            "for_year": year,
            "unit": find_office(people, by=by, context=context)["name"] if people else "",
            "date": context.today.isoformat(),
        }
    )

    def submit() -> str:
        body = CommendationRequest(**form.load(CommendationBody()))
        return commend(body, by=by, context=context)

    if form.sent and form.attempt(submit):
        return done(f"{COMMENDATIONS_URL}/{form.result}", "已登记表扬。", "Commendation recorded.")
    return show(
        "commendations/new.html",
        title=t("通报表扬", "Commend volunteers"),
        status=form.status,
        back=_HONOURS,
        form=form,
        people=_label_people(offered, context),
        obstacles=list(obstacles.values()),
        years=[(key, t(f"{key}年度", str(key))) for key in years_to_review(context.today, year)],
        levels=[(key, t(f"{zh}级", en)) for key, (zh, en) in LEVELS.items()],
        table_url=year_table_url(year),
    )


def _find_obstacle(person: Document, context: Context) -> str:
    """Say why the form leaves out somebody who was ticked, or return ""."""
    by = current()
    if person.get("closed") == "erased":
        text = t(
            "志愿者{}的账号已注销，未列入。", "Volunteer {} is left out: the account was deleted."
        )
        return text.format(person["number"])
    if person["_id"] == by.volunteer_id and not is_alone(by, person["organisation_path"], context):
        return t(
            "您本人未列入：自己的荣誉须由另一位妇联干部登记。",
            "You are left out: another coordinator must record your own honour.",
        )
    return ""


def _label_people(people: Sequence[Document], context: Context) -> list[tuple[str, str]]:
    """Return each person's id, and her name with her organisation and any unusual status."""
    names = Namesakes(people)
    homes = context.store.replicas.organisations({person["organisation_id"] for person in people})
    options = []
    for person in people:
        parts = [names.label(person)]
        if home := homes.get(person["organisation_id"]):
            parts.append(home["name"])
        if status := _STATUSES.get(person.get("closed") or person["status"]):
            parts.append(str(status))
        options.append((person["_id"], " · ".join(parts)))
    return options


def _handle_commendation(commendation_id: str, context: Context) -> Response:
    form = Form()

    def revoke() -> None:
        reason = form.load(CommendationRevocation())["reason"]
        revoke_commendation(commendation_id, reason, by=current(), context=context)

    if form.sent and form.attempt(revoke):
        return done(request.path, "这次表扬已全部撤销。", "The commendation has been revoked.")
    commendation = read_commendation(commendation_id, by=current(), context=context)
    return show(
        "commendations/commendation.html",
        title=describe_honour(commendation.terms),
        status=form.status,
        back=_HONOURS,
        form=form,
        commendation=commendation,
        rare_names=_list_rare_names(holder.name for holder in commendation.holders),
        name_list=word_name_list(commendation, context),
        printed=clean_terms(commendation.terms, context),
        adults_url=f"{ADULTS_URL}?then={quote_local_url(request.path)}",
    )
