"""Keep the import paths of earlier releases working.

Importing a module that ``MOVED`` lists gives a stand-in with the contents of its successors.
A package's entry also covers its submodules, and ``python -m`` runs the first successor.
The product itself imports only current paths.
"""

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import CodeType, ModuleType

MOVED: dict[str, tuple[str, ...]] = {
    "services.activities.add_people": ("services.activities.on_site.add_people",),
    "services.activities.attendance": ("services.activities.core.attendance",),
    "services.activities.back_entries": ("services.activities.past.back_entries",),
    "services.activities.browsing": ("services.activities.core.browsing",),
    "services.activities.browsing.pages.public": (
        "services.activities.core.browsing.pages.activity",
    ),
    "services.activities.credited_minutes": ("services.activities.core.credited_minutes",),
    "services.activities.credits": ("services.activities.core.credited_minutes",),
    "services.activities.domain.attendance": (
        "services.activities.core.sign_ups.domain.intervals",
        "services.activities.core.sign_ups.domain.attendance_payloads",
        "closed=close_interval",
    ),
    "services.activities.domain.placing": ("services.activities.core.sign_ups.domain.rules",),
    "services.activities.domain.sign_up_rules": ("services.activities.core.sign_ups.domain.rules",),
    "services.activities.duties": ("services.activities.staffing.duties",),
    "services.activities.http.check_ins": (
        "services.activities.core.attendance.api.check_ins",
        "services.activities.core.attendance.web",
    ),
    "services.activities.import_export": ("services.activities.workspace.import_export",),
    "services.activities.office": ("services.activities.workspace.office_fragments",),
    "services.activities.operations.check_out": (
        "services.activities.core.attendance.operations.check_out",
    ),
    "services.activities.operations.presence.check_out": (
        "services.activities.core.attendance.operations.check_out",
        "closing=build_check_out",
    ),
    "services.activities.pages.organise_words": (
        "services.activities.core.sign_ups.pages.organiser_labels",
        "services.activities.core.sign_ups.pages.labels",
        "services.activities.core.publishing.pages.series",
        "services.activities.core.programme.pages",
        "STATUS=STATUS_BADGES",
        "lines_done=summarise_bulk_action",
        "outcome=describe_week",
    ),
    "services.activities.programme": ("services.activities.core.programme",),
    "services.activities.publishing": ("services.activities.core.publishing",),
    "services.activities.remembered_names": ("services.activities.on_site.remembered_names",),
    "services.activities.rosters": ("services.activities.core.rosters",),
    "services.activities.sign_ups": ("services.activities.core.sign_ups",),
    "services.activities.store.moves": (
        "services.activities.core.attendance.store.updates",
        "Exit=CheckOutUpdate",
    ),
    "services.activities.turnout": ("services.activities.workspace.turnout",),
    "services.hours.audit": ("services.hours.oversight.ledger_audit",),
    "services.hours.cases": ("services.hours.benefits.recognition.cases",),
    "services.hours.certificates": ("services.hours.benefits.certificates",),
    "services.hours.corrections": ("services.hours.oversight.corrections",),
    "services.hours.crediting": ("services.hours.core.crediting",),
    "services.hours.domain.allocation": ("services.hours.core.ledger.domain.allocation",),
    "services.hours.domain.rules": (
        "services.hours.core.rules.domain.book",
        "services.hours.core.rules.domain.values",
    ),
    "services.hours.import_export": ("services.hours.workspace.import_export",),
    "services.hours.ledger": ("services.hours.core.ledger",),
    "services.hours.merges": ("services.hours.core.profile_merges",),
    "services.hours.moving": ("services.hours.workspace.import_export",),
    "services.hours.notices": ("services.hours.oversight.public_notices",),
    "services.hours.operations.credit_attendance": (
        "services.hours.core.crediting.operations.attendances",
    ),
    "services.hours.operations.post_journals": ("services.hours.core.ledger.operations.posting",),
    "services.hours.operations.tell": (
        "services.hours.core.ledger.operations.events",
        "tell_credit=hours_credited_event",
    ),
    "services.hours.page_components": ("services.hours.core.page_components",),
    "services.hours.page_helpers": ("services.hours.core.page_components",),
    "services.hours.printing": ("services.hours.benefits.certificate_printing",),
    "services.hours.simulations": ("services.hours.oversight.rule_simulations",),
    "services.hours.statistics": ("services.hours.reporting.statistics",),
    "services.hours.statistics.store.memberships": (
        "services.hours.core.replicas.store.memberships",
    ),
    "services.hours.transfers": ("services.hours.oversight.organisation_transfers",),
    "services.notifications.domain.channels": ("services.notifications.channels.domain.channels",),
    "services.notifications.domain.deliveries": (
        "services.notifications.channels.domain.deliveries",
    ),
    "services.notifications.domain.messages": (
        "services.notifications.messages.domain.builders",
        "message_of=build_message",
    ),
    "services.notifications.domain.words": (
        "services.notifications.messages.domain.catalogue",
        "WORDS=TEMPLATES",
    ),
    "services.notifications.operations.send_deliveries": (
        "services.notifications.channels.operations.send",
        "services.notifications.channels.operations.send_alerts",
    ),
    "services.notifications.operations.tell_volunteer": (
        "services.notifications.inbox.operations",
        "tell_volunteer=notify_volunteers",
    ),
    "services.notifications.pages.kinds": (
        "services.notifications.inbox.pages.kinds",
        "SUBJECTS=CATEGORIES",
        "way_from=related_link",
    ),
    "services.notifications.senders.sms": ("services.notifications.channels.senders.sms",),
    "services.registers.archives": ("services.registers.workspace.annual_archives",),
    "services.registers.case_catalogue": ("services.registers.workspace.case_catalogue",),
    "services.registers.case_forms": ("services.registers.core.case_forms",),
    "services.registers.cases": ("services.registers.workspace.case_catalogue.cases",),
    "services.registers.custom_registers": ("services.registers.records.custom_registers",),
    "services.registers.documents": ("services.registers.core.documents",),
    "services.registers.documents.views.tables": ("shared.documents.tables",),
    "services.registers.documents.views.word": ("shared.documents.word",),
    "services.registers.domain.figures": ("services.registers.core.figures.domain.figures",),
    "services.registers.domain.report.yearly": (
        "services.registers.reporting.work_reports.domain.yearly",
    ),
    "services.registers.domain.reported": ("services.registers.core.figures.domain.indicators",),
    "services.registers.figures": ("services.registers.core.figures",),
    "services.registers.forms": ("services.registers.core.case_forms",),
    "services.registers.office.cases.catalogue": (
        "services.registers.workspace.case_catalogue.cases",
    ),
    "services.registers.plans": ("services.registers.planning.plans",),
    "services.registers.reports": ("services.registers.reporting.work_reports",),
    "services.registers.returns": ("services.registers.reporting.notices_and_returns",),
    "services.registers.rights_desk": ("services.registers.casework.rights_desk",),
    "services.registers.tables": ("services.registers.reporting.logbooks",),
    "services.registers.venues": ("services.registers.records.venues",),
    "services.registers.views.confidential_types": (
        "services.registers.core.figures.views.confidential_types",
    ),
    "services.registers.work_reports": ("services.registers.reporting.work_reports",),
    "services.volunteers.earlier_hours": ("services.volunteers.imports.earlier_hours",),
    "services.volunteers.invitations": ("services.volunteers.staff.staff_invitations",),
    "services.volunteers.moving": ("services.volunteers.imports.import_export",),
    "services.volunteers.operations.people.register_volunteer": (
        "services.volunteers.core.registration.operations.register",
    ),
    "services.volunteers.people": ("services.volunteers.core.people",),
    "services.volunteers.registration": ("services.volunteers.core.registration",),
    "services.volunteers.store.people": (
        "services.volunteers.core.people.store.people",
        "services.volunteers.core.people.store.indexes",
    ),
    "services.volunteers.store.phones": (
        "services.volunteers.core.records.store.phones",
        "shared.parsing.phones",
    ),
    "services.volunteers.store.sealing": ("shared.security.keyring", "KeyRetired=KeyMissing"),
    "shared.archives": ("shared.annual_archives",),
    "shared.auth": ("shared.security.auth",),
    "shared.cells": ("shared.parsing.cells",),
    "shared.clock": ("shared.time.clock",),
    "shared.contracts.quick": ("shared.contracts.fast_validation", "looks_at=compile_validator"),
    "shared.coordinates": ("shared.parsing.coordinates",),
    "shared.copies": (
        "shared.replicas.volunteers",
        "shared.replicas.replica",
        "Copies=Replicas",
        "Copy=Replica",
        "keeps=replication_handler",
    ),
    "shared.dates": ("shared.time.dates",),
    "shared.english": ("shared.language.english",),
    "shared.figure_definitions": ("shared.pages.figure_definitions",),
    "shared.identity_numbers": ("shared.parsing.identity_numbers",),
    "shared.imports.review.masking": ("shared.imports.masking",),
    "shared.imports.review.remembered": ("shared.imports.store.remembered",),
    "shared.imports.review.same_file": ("shared.imports.store.same_file",),
    "shared.imports.review.store": ("shared.imports.store.reviews",),
    "shared.jobs": ("shared.background.jobs",),
    "shared.keyring": ("shared.security.keyring",),
    "shared.logs": ("shared.observability.logs",),
    "shared.merges": ("shared.replicas.merges",),
    "shared.messaging.heard": ("shared.messaging.batch",),
    "shared.metrics": ("shared.observability.metrics",),
    "shared.numbers": ("shared.parsing.numbers",),
    "shared.office_calendar": ("shared.replicas.office_calendar",),
    "shared.organisation_history": ("shared.replicas.organisation_history",),
    "shared.paging": ("shared.storage.paging",),
    "shared.phones": ("shared.parsing.phones",),
    "shared.picture_decoder": ("shared.pictures.decoder",),
    "shared.pinyin": ("shared.language.pinyin",),
    "shared.relay": ("shared.messaging.relay",),
    "shared.site": ("shared.replicas.site",),
    "shared.spreadsheets.pdf": ("shared.pdf.document",),
    "shared.spreadsheets.pdf_table": ("shared.pdf.table",),
    "shared.spreadsheets.typeface": ("shared.pdf.typeface",),
    "shared.stored_texts": ("shared.language.stored_texts",),
    "shared.tables": ("shared.spreadsheets",),
    "shared.text": ("shared.parsing.text",),
    "shared.tokens": ("shared.security.tokens",),
    "shared.tour": ("shared.pages.tour_accounts",),
    "shared.web.door": ("shared.web.middleware",),
    "shared.worker": ("shared.background.worker",),
    "shared.working_days": ("shared.time.working_days",),
}
"""Each former module's successors, followed by its renamed names as "old=new"."""


def _exists(name: str) -> bool:
    try:
        return find_spec(name) is not None
    except ModuleNotFoundError:  # its parent is missing, or is not a package
        return False


def _find_entries(name: str) -> tuple[str, ...]:
    """Return a module's own entries, or its place in the successor of the nearest moved package."""
    if name in MOVED:
        return MOVED[name]
    package = name
    while package := package.rpartition(".")[0]:
        if package in MOVED:
            candidates = (
                entry + name.removeprefix(package) for entry in MOVED[package] if "=" not in entry
            )
            return tuple(filter(_exists, candidates))
    return ()


def _is_package(name: str) -> bool:
    spec = find_spec(name)
    return spec is not None and spec.submodule_search_locations is not None


class _MovedModules(MetaPathFinder, Loader):
    """Finds the modules in ``MOVED``, their submodules and their former parent packages."""

    def find_spec(
        self, fullname: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        entries = _find_entries(fullname)
        is_parent = any(old.startswith(f"{fullname}.") for old in MOVED)
        if not (entries or is_parent):
            return None
        return ModuleSpec(fullname, self, is_package=is_parent or _is_package(entries[0]))

    def exec_module(self, module: ModuleType) -> None:
        contents = vars(module)
        for entry in _find_entries(module.__name__):
            old, is_rename, new = entry.partition("=")
            if is_rename:
                contents[old] = contents[new]
                continue
            for name, value in vars(import_module(entry)).items():
                if not name.startswith("__"):
                    contents.setdefault(name, value)

    def get_code(self, fullname: str) -> CodeType:
        """Return the program for ``python -m``, which runs the module's first successor."""
        successor = _find_entries(fullname)[0]
        program = f"import runpy; runpy.run_module({successor!r}, None, '__main__', alter_sys=True)"
        return compile(program, f"<{fullname}>", "exec")


def install() -> None:
    """Add the finder after Python's own, so that it is asked only for modules that do not exist."""
    sys.meta_path.append(_MovedModules())
