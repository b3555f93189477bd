"""The work that awaits the coordinator of the benchmarks' county."""

from datetime import timedelta

from deploy.county.users import User
from tests.support.moments import START

DUE_VISITS, PLAN_ITEMS = 60, 40


def add_office_work(coordinator: User, county_id: str) -> None:
    """Add the year's plan and the families that are due a visit."""
    for number in range(PLAN_ITEMS):
        item = {"title": f"年度工作{number}", "year": START.year, "sessions": 100}
        months = {"first_month": 1, "last_month": 12}
        coordinator.post("tasks", {"organisation_id": county_id, **item, **months})
    for number in range(DUE_VISITS):
        body = {
            "organisation_id": county_id,
            "name": f"高{chr(0x5A00 + number)}珍",
            "types": ["elderly"],
            "consent": "self",
            "seen_before": (START - timedelta(days=28 + number % 10)).date().isoformat(),
        }
        coordinator.post("families", body)
