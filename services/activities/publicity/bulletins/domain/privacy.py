"""Keep children's photos out of a bulletin."""

import re
from collections.abc import Iterable, Sequence

from services.activities.core.programme.domain.records import Activity
from services.activities.core.sign_ups.domain.records import SignUp
from shared.time.dates import ADULT_AGE

# Words that suggest children, such as 亲子 (parent and child). 大学生 (university student) is none.
_CHILDREN = re.compile(
    "童|孩|少年|未成年|亲子|幼|婴|宝宝|宝贝|小朋友|(?<!大)学生|[小中]学|学校|校园|春蕾|爱心妈妈|托管|六一"
    r"|\b(?:child|kid|pupil|school|girl|boy|teen|bab[yi]|toddler)",
    re.IGNORECASE,
)


def may_involve_children(
    activities: Sequence[Activity], sign_ups: Iterable[SignUp], texts: Iterable[str]
) -> bool:
    """Return whether the record, or one of ``texts``, suggests that children were there.

    If so, none of the activity's photos is preselected for the bulletin. ``children_along`` counts
    the children whom a volunteer brought with her.
    """
    fields = ("title", "kind", "description", "address", "summary")
    wording = [*texts, *(str(row.get(name, "")) for row in activities for name in fields)]
    is_for_minors = any((row.get("maximum_age") or ADULT_AGE) < ADULT_AGE for row in activities)
    has_companions = any(row.get("children_along") for row in sign_ups)
    return is_for_minors or has_companions or any(map(_CHILDREN.search, wording))
