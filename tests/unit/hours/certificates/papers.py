"""Sample certificates with everything that a PDF prints."""

from collections.abc import Sequence
from datetime import UTC, date, datetime, timedelta
from typing import Any

from services.hours.benefits.certificates.domain.lines import service_period
from tests.unit.hours.certificates.samples import certificate

ISSUER = {
    "name": "青山镇妇女联合会",
    "responsible": "陈静",
    "handler": "周敏",
    "contact": "人民路 12 号，0571-88001234",
}


def service(title: str, minutes: int = 150, day: int = 0, **more: Any) -> dict[str, Any]:
    """A service that begins at 01:00 UTC, ``day`` days after 5 January 2026."""
    start = datetime(2026, 1, 5, 1, tzinfo=UTC) + timedelta(days=day)
    return {
        **certificate()["services"][0],
        "turnout": f"{title} {day}",
        "date": str(date(2026, 1, 5) + timedelta(days=day)),
        "spans": [[start, start + timedelta(minutes=minutes)]],
        "title": title,
        "unit": ISSUER["name"],
        "minutes": minutes,
        **more,
    }


def imported(day: str | None, minutes: int, **more: Any) -> dict[str, Any]:
    """Imported hours, which count as one time if ``day`` is a whole date."""
    return {
        "journal_id": "i",
        "date": day,
        "title": None,
        "source": "纸质台账",
        "honorary": False,
        "minutes": minutes,
        "attendances": int(len(day or "") == 10),
        **more,
    }


def paper(
    services: Sequence[dict[str, Any]], imports: Sequence[dict[str, Any]] = (), **more: Any
) -> dict[str, Any]:
    """An issued certificate of these lines."""
    imported_minutes = sum(line["minutes"] for line in imports)
    fields = {
        "volunteer_id": "v",
        "code": "7K3M9Q2XAB4D0WTP",
        "at": datetime(2026, 11, 21, tzinfo=UTC),
        "key_id": "3f2a9c0d1e4b5a67",
        "text": "signed",
        "left_out": 0,
        "issuer": ISSUER,
        "services": list(services),
        "served": service_period([*services, *imports]),
        "minutes": sum(line["minutes"] for line in services) + imported_minutes,
        "back_minutes": sum(line["minutes"] for line in services if line["back_entry"]),
    }
    if imports:
        fields |= {"imported": list(imports), "imported_minutes": imported_minutes}
    return certificate(**fields | more)


def longest_paper(language: str) -> dict[str, Any]:
    """A certificate with every note, in which each text is as long as its field allows."""
    services = [
        service(f"{day}" + "活动" * 100, day=day, back_entry=day == 0, in_notice=True)
        for day in range(9)
    ]
    issuer = {
        "name": "单位" * 50,
        "responsible": "负责" * 30,
        "handler": "经办" * 30,
        "contact": "地址" * 100,
    }
    return paper(
        services,
        [imported("2019-03-05", 600_059)],
        language=language,
        left_out=12,
        issuer=issuer,
        person={"name": "姓名" * 49 + "𠮷氏", "sex": "female", "number": "330603000128"},
        printed_by={"volunteer_id": "c", "name": "干部" * 50},
    )
