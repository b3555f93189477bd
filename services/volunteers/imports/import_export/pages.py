"""The Move in and Move out pages for all services, and the pages of this service's imports."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.organisations.pages import picker
from services.volunteers.imports.earlier_hours import pages as earlier_hours_pages
from services.volunteers.imports.earlier_hours.operations.importer import HoursImporter
from services.volunteers.imports.earlier_hours.operations.reading.interpret import lists_hours
from services.volunteers.imports.import_export.operations.exports import build_exporter
from services.volunteers.imports.import_export.operations.organisations import OrganisationImporter
from services.volunteers.imports.import_export.operations.qualifications import (
    QualificationImporter,
)
from services.volunteers.imports.import_export.operations.teams import TeamImporter
from services.volunteers.imports.import_export.operations.volunteers import (
    CONSENT_DECLARED,
    VolunteerImporter,
)
from services.volunteers.imports.import_export.schemas import AdultStatement
from services.volunteers.imports.import_export.store import (
    count_qualified,
    count_records,
    has_volunteer_without_role,
)
from services.volunteers.imports.import_export.views import active_path, word_counts, word_holders
from shared.exports.pages import pages as export_pages
from shared.exports.schemas import MoveOutPeopleArgs
from shared.exports.web import download
from shared.imports import pages as imports
from shared.imports.display import PEOPLE_IMPORT
from shared.imports.importer import Importer
from shared.imports.page_config import Begin, ImportPageConfig, Sequel
from shared.imports.review.bar import Declaration
from shared.pages import Bilingual, Form, Pages, show, t
from shared.storage.mongo import Document
from shared.storage.paging import DESCENDING_IDS
from shared.web import allow, current

_ORGANISATIONS = Bilingual("导入组织机构", "Import organisations")
_QUALIFICATIONS = Bilingual("导入资格", "Import qualifications")
_CONTINUE = Bilingual("继续导入表中的时长", "Continue with the hours in this file")
_CONSENT = Declaration(
    "consent",
    Bilingual(
        "名单上的人均已同意个人信息处理说明", "Everyone listed has accepted the privacy notice"
    ),
    [CONSENT_DECLARED],
    is_required=True,
)
_ADULTS = Declaration(
    "adults",
    Bilingual(
        "未填出生日期的人均已成年（确认后才能排班）",
        "Those without a date of birth are adults, and so can take shifts",
    ),
    ["adults"],
)
_CONSENT_AND_ADULTS = Declaration(
    "consent_and_adults",
    Bilingual(
        "名单上的人均已同意个人信息处理说明，未填出生日期的均已成年",
        "All have accepted the privacy notice, and those without a birth date are adults",
    ),
    [CONSENT_DECLARED, "adults"],
    is_required=True,
)
_CONSENT_ONLY = _CONSENT._replace(
    label=Bilingual(
        "均已同意个人信息处理说明。年龄以后再确认，确认前不能排班",
        "All have accepted the privacy notice. I will confirm ages later, before they take shifts",
    ),
    folded_under=Bilingual("年龄不确定？", "Unsure of ages?"),
)


class PeopleUpload(Begin, AdultStatement):
    """The upload form's fields other than the files."""


def list_declarations(job: Document) -> list[Declaration]:
    """List what a preview of people leaves to be declared. One tick covers all of it."""
    summary = job.get("summary") or {}
    if not summary.get("awaiting_consent"):
        return [_ADULTS] if summary.get("unknown_ages") else []
    return [_CONSENT_AND_ADULTS, _CONSENT_ONLY] if summary.get("unknown_ages") else [_CONSENT]


def overview_pages(
    context: Context, organisations: Callable[[], list[tuple[str, str]]]
) -> list[Pages]:
    """Build /office/move-in and /office/move-out."""
    routes = Pages("moving", __name__, url_prefix="/office")
    exporter = build_exporter(context)

    @routes.get("/move-in")
    @allow("coordinator")
    def move_in() -> Response:
        database = context.store.database
        paths = current().paths("coordinator")
        counts = count_records(database, paths)
        needs_hours = not counts.minutes and has_volunteer_without_role(database, paths)
        return show(
            "import_export/move_in.html",
            title=t("数据迁入", "Move in"),
            counts=word_counts(counts),
            holders=word_holders(count_qualified(database, paths)),
            next_import=earlier_hours_pages.UPLOAD_URL if needs_hours else PEOPLE_IMPORT[0],
            is_administrator=current().has("administrator"),
        )

    @routes.route("/move-out", methods=["GET", "POST"])
    @allow("coordinator")
    def move_out() -> Response:
        options = dict(organisations())
        chosen = request.values.get("organisation_id", "")
        chosen = chosen if chosen in options else next(iter(options), "")
        form = Form({"organisation_id": chosen})
        if form.sent and form.attempt(lambda: download(exporter, form.load(MoveOutPeopleArgs()))):
            archive: Response = form.result
            return archive
        organisation = context.store.organisations.find(chosen)
        paths = [organisation["path"]] if organisation else []
        return show(
            "import_export/move_out.html",
            title=t("数据迁出", "Move out"),
            status=form.status,
            form=form,
            options=options,
            chosen=chosen,
            log_query=_build_log_query(),
            path=next(iter(paths), ""),
            counts=word_counts(count_records(context.store.database, paths)),
            is_administrator=current().has("administrator"),
        )

    return [routes, export_pages(exporter)]


def pages(context: Context) -> list[Pages]:
    """Build the shared import pages for each importer, and Move in and Move out."""

    def organisation_options() -> list[tuple[str, str]]:
        return picker.list_options(context.store, current().paths("coordinator"))

    def configure(
        factory: Callable[[Context], Importer], href: str, title: Bilingual
    ) -> ImportPageConfig:
        return ImportPageConfig(
            partial(factory, context),
            href,
            title,
            back=imports.MOVE_IN,
            scope_of=partial(active_path, context),
            organisations=organisation_options,
            database=context.store.database,
            clock=context.clock,
        )

    hours = replace(
        configure(HoursImporter, earlier_hours_pages.UPLOAD_URL, earlier_hours_pages.UPLOAD_TITLE),
        form_schema=earlier_hours_pages.HoursUpload,
        templates=earlier_hours_pages.TEMPLATES,
        done_label=Bilingual("已上传", "Uploaded"),
    )
    people = replace(
        configure(VolunteerImporter, *PEOPLE_IMPORT),
        back=("/office/people", Bilingual("志愿者", "Volunteers")),
        form_schema=PeopleUpload,
        declarations=list_declarations,
        lists_people=True,
        templates="import_export/people",
        sequel=Sequel(hours, _CONTINUE, earlier_hours_pages.name_source, lists_hours),
    )
    others = (
        configure(OrganisationImporter, "/office/organisations/import", _ORGANISATIONS),
        configure(TeamImporter, "/office/teams/import", Bilingual("导入服务队", "Import teams")),
        configure(QualificationImporter, "/office/people/import-qualifications", _QUALIFICATIONS),
    )
    overview = overview_pages(context, organisation_options)
    return [*map(imports.pages, (people, hours, *others)), *overview]


def _build_log_query() -> str:
    """Return the query that passes the page's cursor on to each service's log of exports."""
    position = DESCENDING_IDS.position(request.args.get("cursor"))  # refuses an invalid one
    return f"?cursor={DESCENDING_IDS.cursor_at(position)}" if position else ""
