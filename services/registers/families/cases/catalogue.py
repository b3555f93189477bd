"""The care case types, with the paths of their API and pages."""

from services.registers.families.cases.families import FAMILIES, PAIRINGS
from services.registers.families.cases.gifts import GIFTS
from services.registers.families.cases.pauses import PAUSES
from services.registers.families.cases.screenings import SCREENINGS
from services.registers.families.cases.visits import VISITS

CARE_TYPES = {
    "families": FAMILIES,
    "pairings": PAIRINGS,
    "visits": VISITS,
    "gifts": GIFTS,
    "screenings": SCREENINGS,
    "visit-pauses": PAUSES,
}
"""Each is served under /api/v1/<key> and /desk/<key>."""
