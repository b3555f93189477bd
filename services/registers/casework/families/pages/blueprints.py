"""The blueprints of all care records' pages."""

from services.registers.casework.families.cases.catalogue import CARE_TYPES
from services.registers.casework.families.pages.families import FamilyPages
from services.registers.casework.families.pages.pairings import PairingPages
from services.registers.casework.families.pages.records import CarePages, GiftPages, ScreeningPages
from services.registers.casework.families.pages.visit_hours import visit_hours_pages
from services.registers.casework.families.pages.visits import VisitPages
from services.registers.context import Context
from shared.pages import Pages

_CLASSES = {
    "families": FamilyPages,
    "pairings": PairingPages,
    "visits": VisitPages,
    "gifts": GiftPages,
    "screenings": ScreeningPages,
}


def blueprints(context: Context) -> list[Pages]:
    records = [
        _CLASSES.get(path, CarePages)(case_type, context, f"/desk/{path}").blueprint()
        for path, case_type in CARE_TYPES.items()
    ]
    return [*records, visit_hours_pages(context)]
