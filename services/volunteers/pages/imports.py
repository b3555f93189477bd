"""Pages under /office/people/import for uploading, previewing and confirming an import."""

from dataclasses import replace

from services.volunteers.context import Context
from services.volunteers.operations.earlier_hours.importer import HoursImporter
from services.volunteers.operations.people.import_volunteers import VolunteerImporter
from services.volunteers.pages import earlier_hours, organisation_picker
from services.volunteers.views import organisations as views
from shared.imports import pages as imports
from shared.pages import Both, Form, Pages
from shared.web import current


def pages(context: Context) -> list[Pages]:
    """Build the shared import pages, configured for volunteers and earlier hours."""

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
    return [imports.pages(config), imports.pages(hours)]
