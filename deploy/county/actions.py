"""The steps that every fictional county takes, from adding organisations to correcting hours.

Each takes the acting user first, and raises RequestFailed if the step is refused.

Requests and results are the JSON of the public API. A write has an idempotency key made from its
user, path and body, so repeating an identical step only returns the first response. ``keyed=False``
sends no key. An entry or roll call has an outcome for each row, where "repeated" means that it was
already recorded.
"""

import io
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from random import Random

from PIL import Image, ImageDraw

from deploy.county.client import RequestFailed
from deploy.county.users import User
from shared.json_types import JsonDict

# Organisations and people


def add_organisation(by: User, name: str, level: str, parent_id: str, code: str | None) -> str:
    """Create an organisation and return its ID."""
    body = {"name": name, "level": level, "parent_id": parent_id, "code": code}
    return str(by.post("organisations", body)["organisation_id"])


def register(user: User, profile: JsonDict, organisation_id: str) -> JsonDict:
    """Register the user as a volunteer. ``profile`` is built with ``people.build_profile``."""
    body = profile | {
        "phone": user.phone,
        "password": user.password,
        "organisation_id": organisation_id,
        "consent_version": user.api.consent_version,
    }
    volunteer = user.api.visitor.post("volunteers", body)
    user.volunteer_id = volunteer["volunteer_id"]
    return volunteer


def grant_role(by: User, user: User, role: str, organisation_id: str) -> None:
    """Grant a role, which the user's next request carries."""
    body = {"volunteer_id": user.volunteer_id, "role": role, "organisation_id": organisation_id}
    by.post("grants", body)
    user.expire_token()


def create_team(by: User, name: str, organisation_id: str, leader: User) -> str:
    """Create a team and return its ID."""
    body = {"name": name, "organisation_id": organisation_id, "leader_ids": [leader.volunteer_id]}
    return str(by.post("teams", body)["team_id"])


def add_member(leader: User, team_id: str, member: User) -> None:
    leader.put(f"teams/{team_id}/members/{member.volunteer_id}")


# Activities


def build_shift(start: datetime, hours: float, roles: Sequence[JsonDict]) -> JsonDict:
    """Build a shift for the body of a new activity."""
    end = start + timedelta(hours=hours)
    return {"start": start.isoformat(), "end": end.isoformat(), "roles": list(roles)}


def times_of(shift: JsonDict) -> tuple[datetime, datetime]:
    """Return the shift's start and end."""
    return datetime.fromisoformat(shift["start"]), datetime.fromisoformat(shift["end"])


def publish(organiser: User, body: JsonDict) -> JsonDict:
    """Create and publish an activity."""
    return transition_activity(organiser, organiser.post("activities", body), "publish")


def transition_activity(
    organiser: User, activity: JsonDict, step: str, body: JsonDict | None = None
) -> JsonDict:
    """Publish, cancel or close an activity and return its new state."""
    return organiser.post(f"activities/{activity['activity_id']}/{step}", body)


def sign_up(volunteer: User, shift: JsonDict) -> JsonDict:
    """Sign up for a shift that has one role."""
    return volunteer.post(f"shifts/{shift['shift_id']}/sign-ups", {})


def enter_people(organiser: User, shift: JsonDict, volunteer_ids: Iterable[str], word: str) -> None:
    """Add volunteers to a shift that has one role. ``word`` says how they agreed to come."""
    body = {"people": [{"volunteer_id": key} for key in volunteer_ids], "word": word}
    rows = organiser.post(f"shifts/{shift['shift_id']}/entries", body)["rows"]
    if refused := [row["reason"] for row in rows if row["outcome"] not in ("done", "repeated")]:
        raise RequestFailed(f"entries: {refused[0]}")


def read_roster(organiser: User, shift: JsonDict, status: str) -> list[JsonDict]:
    """Return all of a shift's sign-ups that have the status."""
    path = f"rosters?shift_id={shift['shift_id']}&status={status}&limit=200"
    page = organiser.get(path)
    rows: list[JsonDict] = page["items"]
    while page["next_cursor"] is not None:
        page = organiser.get(f"{path}&cursor={page['next_cursor']}")
        rows += page["items"]
    return rows


def roll_call(
    organiser: User,
    shift: JsonDict,
    action: str,
    sign_up_ids: Iterable[str],
    *,
    keyed: bool = True,
) -> list[str]:
    """Check the sign-ups "in" or "out" and return the IDs of their attendances."""
    body = {"rows": [{"sign_up_id": sign_up_id, "action": action} for sign_up_id in sign_up_ids]}
    rows = organiser.post(f"shifts/{shift['shift_id']}/roll-call", body, keyed=keyed)["rows"]
    if refused := [row["reason"] for row in rows if row["outcome"] == "refused"]:
        raise RequestFailed(f"roll call: {refused[0]}")
    return [row["attendance"]["attendance_id"] for row in rows]


# Hours


def list_credits(volunteer: User) -> list[JsonDict]:
    """Return the volunteer's credits that have not been reversed, latest first.

    Only the first page of the statement is read.
    """
    entries = volunteer.get("hours/me/statement")["items"]
    reversed_ids = {entry["reverses"] for entry in entries}
    valid = (entry for entry in entries if entry["journal_id"] not in reversed_ids)
    return [entry for entry in valid if entry["kind"] == "credit" and entry["minutes"] > 0]


def submit_back_entry(organiser: User, shift: JsonDict, volunteer_id: str) -> JsonDict:
    """Ask for a whole shift's hours for a volunteer who did not check in."""
    body = {
        "shift_id": shift["shift_id"],
        "volunteer_id": volunteer_id,
        "check_in_at": shift["start"],
        "check_out_at": shift["end"],
        "reason": "手机没电，未能签到，现场照片为证",
    }
    return organiser.post("back-entries", body)


def attach_proof(organiser: User, back_entry: JsonDict) -> JsonDict:
    """Attach a placeholder picture to a back-entry and return the back-entry's new state."""
    back_entry_id = back_entry["back_entry_id"]
    picture = io.BytesIO()
    _draw_sign_in_sheet(Random(back_entry_id)).save(picture, "PNG")
    file = ("现场照片.png", picture.getvalue(), "image/png")
    return organiser.upload(f"back-entries/{back_entry_id}/proof", file)


def _draw_sign_in_sheet(random: Random) -> Image.Image:
    """Draw a ruled sheet with illegible handwriting."""
    sheet = Image.new("RGB", (840, 440), "#f7f3e8")
    pen = ImageDraw.Draw(sheet)
    for top in range(40, 400, 72):
        for left in range(45, 795, 250):
            pen.rectangle((left, top, left + 250, top + 72), outline="#8d949c", width=2)
            strokes = range(left + 30, left + random.randint(120, 220), 7)
            points = [(x + random.randint(-8, 8), top + random.randint(20, 52)) for x in strokes]
            pen.line(points, "#27408b", 3)
    return sheet.reduce(2).quantize(8)


def request_correction(volunteer: User, credit: JsonDict) -> str:
    """Ask for a credit to be shortened by 20 minutes, and return the request's ID."""
    check_out = datetime.fromisoformat(credit["check_out_at"]) - timedelta(minutes=20)
    body = {
        "journal_id": credit["journal_id"],
        "check_in_at": credit["check_in_at"],
        "check_out_at": check_out.isoformat(),
        "text": "我提前二十分钟离开了，请更正。",
    }
    return str(volunteer.post("corrections", body)["correction_id"])


def check_correction(organiser: User, correction_id: str) -> None:
    """Confirm the facts of a correction request, which then awaits a coordinator's decision."""
    organiser.post(f"corrections/{correction_id}/check", {"finding": "已核对现场照片，情况属实。"})


def issue_certificates(
    volunteer: User, first: datetime, last: datetime, language: str
) -> list[JsonDict]:
    """Issue the volunteer's certificates for the days from ``first`` to ``last``."""
    body = {"from": f"{first:%Y-%m-%d}", "to": f"{last:%Y-%m-%d}", "language": language}
    certificates: list[JsonDict] = volunteer.post("certificates", body)["items"]
    return certificates


def download_certificate(volunteer: User, certificate: JsonDict) -> bytes:
    """Return the certificate's PDF."""
    pdf = volunteer.send("GET", f"certificates/{certificate['number']}.pdf", keyed=False).data
    if not (isinstance(pdf, bytes) and pdf.startswith(b"%PDF")):
        raise RequestFailed(f"certificate {certificate['number']} is not a PDF")
    return pdf
