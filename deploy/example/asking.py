"""What waits for somebody's decision, and what the office has given out."""

import io
from datetime import datetime, timedelta

import segno

from deploy.example import county
from deploy.example.cast import Cast, Plain
from deploy.example.holding import times_of
from deploy.example.language import translate


def ask(cast: Cast, shift: Plain, absent: Plain) -> None:
    """After yesterday's ``shift``: something for each role."""
    cast.do("messages/read-all", None, "volunteer")
    _enter_afterwards(cast, shift, absent)
    _ask_for_corrections(cast, shift)
    _of_the_office(cast)
    _report(cast)


def _report(cast: Cast) -> None:
    """Figures of others, for the work report."""
    where = {"organisation_id": cast.units[county.COUNTY], "day": cast.today.date().isoformat()}
    for fact, number in county.REPORTED.items():
        body = {"fact": fact, "number": number, "paper": "权益部和卫健局报表"}
        cast.do("reported", where | body, "coordinator")


def _enter_afterwards(cast: Cast, shift: Plain, absent: Plain) -> None:
    """Her phone was empty: the organiser files her hours with a proof, the coordinator decides."""
    start, end = times_of(shift)
    body = {
        "shift_id": shift["shift_id"],
        "volunteer_id": absent["volunteer_id"],
        "check_in_at": start.isoformat(),
        "check_out_at": end.isoformat(),
        "reason": "手机没电，未能签到，现场照片为证",
    }
    filed = cast.do("back-entries", body, "organiser")
    path = f"/api/v1/back-entries/{filed['back_entry_id']}/proof"
    proof = (translate("现场照片.png", cast.language), _picture(), "image/png")
    cast.client.upload(path, proof, token=cast.token("organiser"), key="proof")


def _picture() -> bytes:
    made = io.BytesIO()
    segno.make("on site").save(made, kind="png", scale=8)
    return made.getvalue()


def _ask_for_corrections(cast: Cast, shift: Plain) -> None:
    """Two say that they left earlier: one request is looked into already."""
    people = {one.volunteer_id: name for name, one in cast.people.items()}
    rows = cast.ask(f"rosters?shift_id={shift['shift_id']}&status=accepted&limit=50", "organiser")
    present = [people[one["volunteer_id"]] for one in rows["items"] if one["attendances"]]
    for name in present[:2]:
        line = cast.ask("hours/me/statement?limit=1", name)["items"][0]
        left = datetime.fromisoformat(line["check_out_at"]) - timedelta(minutes=20)
        body = {
            "journal_id": line["journal_id"],
            "check_in_at": line["check_in_at"],
            "check_out_at": left.isoformat(),
            "text": "我提前二十分钟离开了，请更正。",
        }
        filed = cast.do("corrections", body, name)
    finding = {"finding": "已核对现场照片，情况属实。"}
    cast.do(f"corrections/{filed['correction_id']}/check", finding, "organiser")


def _of_the_office(cast: Cast) -> None:
    """Honours and offers; rules that a second person has to confirm; a record to be taken over."""
    where, day = cast.units[county.COUNTY], cast.at(0, 0).date()
    for title, names in county.HONOURS.items():
        for name in names:
            body = {
                "volunteer_id": cast.people[name].volunteer_id,
                "title": title,
                "date": (day - timedelta(days=9)).isoformat(),
                "unit": county.COUNTY,
            }
            cast.do("honours", body, "coordinator")
    for offer in county.OFFERS:
        cast.do("offers", {"organisation_id": where, **offer}, "coordinator")
    cast.do(f"certificates/issuers/{where}", county.SIGNS, "coordinator", method="PUT")
    rules = {"from": (day + timedelta(days=14)).isoformat(), "values": {"notice_days": 5}}
    cast.do("rules", {"organisation_id": where, **rules}, "coordinator")
    way = {"from_organisation_id": cast.units[county.TOWN], "to_organisation_id": where}
    cast.do("transfers", way, "顾晓雯")
