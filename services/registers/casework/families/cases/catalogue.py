"""The care case types, with the paths of their API and pages."""

from services.registers.casework.families.cases.families import FAMILIES, PAIRINGS
from services.registers.casework.families.cases.gifts import GIFTS
from services.registers.casework.families.cases.pauses import PAUSES
from services.registers.casework.families.cases.screenings import SCREENINGS
from services.registers.casework.families.cases.visits import VISITS

CARE_TYPES = {
    "families": FAMILIES,
    "pairings": PAIRINGS,
    "visits": VISITS,
    "gifts": GIFTS,
    "screenings": SCREENINGS,
    "visit-pauses": PAUSES,
}
"""Each is served under /api/v1/<key> and /desk/<key>."""
