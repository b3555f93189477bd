"""The pages of families, pairings, visits and gifts."""

from services.registers.cases.care.catalogue import CARE_TYPES
from services.registers.context import Context
from services.registers.pages.care.records import CarePages, FamilyPages, PairingPages
from services.registers.pages.care.visit_hours import visit_hours_pages
from services.registers.pages.care.visits import VisitPages
from shared.pages import Pages

_CLASSES = {"families": FamilyPages, "pairings": PairingPages, "visits": VisitPages}


def blueprints(context: Context) -> list[Pages]:
    records = [
        _CLASSES.get(path, CarePages)(case_type, context, f"/desk/{path}").blueprint()
        for path, case_type in CARE_TYPES.items()
    ]
    return [*records, visit_hours_pages(context)]
