"""Children who come along with a volunteer, as opposed to serving with her (families.py).

Only their number is stored. They take no place, earn no hours and need no profile, so a grandmother
can bring a child of any age without stating that she is its guardian.
"""

from datetime import datetime

from services.activities.core.programme.domain.records import Activity
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from shared.refusal import Conflict

MAX_CHILDREN_ALONG = 5


class NoPlaceForChildren(Conflict):
    zh = "该活动有人身危险。如需带孩子，请先联系负责人，由负责人登记。"
    en = "This activity has a risk of injury. Ask the organiser, who can note a child for you."


def can_bring_children(row: SignUp, now: datetime) -> bool:
    return row["status"] in ACTIVE_STATUSES and row["end"] > now


def needs_organiser(activity: Activity) -> bool:
    return bool(activity.get("bodily_risk"))
