"""The named volunteers of the roster tests."""

from shared.contracts.volunteers import VolunteerChanged
from shared.ids import id_from
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import volunteer_state

TEAM = "7e" * 12
PEOPLE = (
    ("王小芳", ["wangxiaofang", "wxf"], "+8613812340001"),
    ("单于凤", ["shanyufeng", "syf", "chanyufeng", "cyf"], "+8613812340002"),
    ("王芳", ["wangfang", "wf"], "+8613912340003"),
    ("Anna Smith", ["annasmith", "as"], None),
)


def name_volunteers(service: ActivitiesService) -> None:
    """Give the first four sample volunteers distinct names, and put two in a team."""
    states = [
        volunteer_state(
            id_from("v", str(n)),
            number=f"KH000{n}",
            name=name,
            pinyin=pinyin,
            phone=phone,
            team_ids=[TEAM] if n < 2 else [],
            revision=2,
        )
        for n, (name, pinyin, phone) in enumerate(PEOPLE)
    ]
    service.deliver(VolunteerChanged, *states)
