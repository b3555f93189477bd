"""Pages for uploading, previewing and confirming the imports of this service."""

from dataclasses import replace

from services.volunteers.context import Context
from services.volunteers.operations.earlier_hours.importer import HoursImporter
from services.volunteers.operations.organisations.import_organisations import OrganisationImporter
from services.volunteers.operations.organisations.import_teams import TeamImporter
from services.volunteers.operations.people.import_qualifications import QualificationImporter
from services.volunteers.operations.people.import_volunteers import VolunteerImporter
from services.volunteers.pages import earlier_hours, moving, organisation_picker
from services.volunteers.views import organisations as views
from shared.imports import pages as imports
from shared.imports.importer import Importer
from shared.pages import Both, Form, Pages
from shared.web import current


def pages(context: Context) -> list[Pages]:
    """Build the shared import pages for each importer, and Move in and Move out."""

    def scope_of(organisation_id: str) -> str:
        path: str = context.store.organisations.get_active(
            organisation_id, field="organisation_id"
        )["path"]
        return path

    def organisation_options() -> list[tuple[str, str]]:
        """List the caller's organisations; for a large scope only its roots (rows can override)."""
        paths = current().paths("coordinator")
        choice = organisation_picker.build_picker(context.store, Form(), paths)
        roots = views.list_roots(context.store, paths) if choice.searched else []
        return [(root["organisation_id"], root["name"]) for root in roots] or choice.options

    config = imports.ImportPageConfig(
        importer=VolunteerImporter(context),
        href="/office/people/import",
        title=Both("导入志愿者", "Import volunteers"),
        back=("/office/people", Both("志愿者", "Volunteers")),
        scope_of=scope_of,
        organisations=organisation_options,
        database=context.store.database,
        clock=context.clock,
    )
    hours = replace(
        config,
        importer=HoursImporter(context),
        href=earlier_hours.UPLOAD_URL,
        title=earlier_hours.UPLOAD_TITLE,
        form_schema=earlier_hours.HoursUpload,
        templates=earlier_hours.TEMPLATES,
    )
    others: list[tuple[Importer, str, Both]] = [
        (
            OrganisationImporter(context),
            "/office/organisations/import",
            Both("导入组织机构", "Import organisations"),
        ),
        (TeamImporter(context), "/office/teams/import", Both("导入服务队", "Import teams")),
        (
            QualificationImporter(context),
            "/office/people/import-qualifications",
            Both("导入资格", "Import qualifications"),
        ),
    ]
    configs = [config, hours] + [
        replace(config, importer=importer, href=href, title=title, back=imports.MOVE_IN)
        for importer, href, title in others
    ]
    return [*map(imports.pages, configs), *moving.pages(context, organisation_options)]
