"""Send the example's notice, and record the answer that one town gave by phone."""

from datetime import timedelta

from deploy.example import county
from deploy.example.state import ExampleCounty
from shared.time.periods import last_day, reported_month


def send_notice(example: ExampleCounty) -> None:
    office = example.coordinator
    today = example.today.date()
    last = last_day(f"{reported_month(today):%Y-%m}")
    body = {
        "title": "关于报送妇女就业帮扶情况的通知",
        "text": "请各镇汇总所辖各村的数据，按期报送。",
        "audience": "town",
        "due": (today + timedelta(days=10)).isoformat(),
        "indicators": ["job_posts", "womens_groups"],
        "first": f"{last.year}-01-01",
        "last": last.isoformat(),
    }
    for line in office.post("office-notices", body)["returns"]:
        if line["organisation_id"] == example.organisations[county.STONE]:
            figures = {"job_posts": 320, "womens_groups": 14}
            office.post(f"returns/{line['return_id']}/answer", {"figures": figures})
