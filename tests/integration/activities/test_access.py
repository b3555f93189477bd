"""Access matrix: every API route against every kind of caller.

TABLE has one character for each of CALLERS: "o" is allowed, "x" is refused (403, or 404 where the
record is hidden) and "-" must sign in (401). Other tests check what each command does.
"""

import io
from collections.abc import Callable
from typing import Any, ClassVar

import pytest

from shared.ids import new_id
from tests.integration.activities.bulletins.commands import log_activity, start
from tests.integration.activities.commands import log_past_activity, start_now
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.kiosks.builders import VENUE, add_kiosk
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    activity_fields,
    shift_and_role_ids,
)
from tests.support.databases import build_once
from tests.support.samples import sample

# An anonymous caller, the sign-up's owner, another volunteer, an administrator elsewhere, and
# an organiser, a coordinator and an administrator of the activity's organisation.
CALLERS = ("public", "self", "volunteer", "elsewhere", "organiser", "coordinator", "administrator")

TABLE = {
    "GET /activities": "ooooooo",
    "GET /activities/{published}": "ooooooo",
    "GET /activities/{draft}": "xxxxooo",
    "GET /activities/{published}/poster.jpg": "ooooooo",
    "GET /activities/{published}/poster.pdf": "ooooooo",
    "GET /activities/{draft}/poster.jpg": "xxxxxxx",
    "POST /activities": "-xxxooo",
    "POST /activities/held": "-xxxooo",
    "POST /activities/now": "-xxxooo",
    "PUT /activities/{published}/belongs-to": "-xxxooo",
    "PUT /activities/{published}/nature": "-xxxooo",
    "PUT /activities/{published}/venue": "-xxxooo",
    "GET /activities/{published}/lessons": "-xxxooo",
    "POST /activities/{published}/sign-ups/withdraw": "-oooooo",  # own sign-ups only
    "POST /sign-ups/{sign_up}/excuse": "-xxxooo",
    "POST /sign-ups/{sign_up}/was-there": "-xxxooo",
    "PATCH /activities/{draft}": "-xxxooo",
    "POST /activities/{draft}/effects": "-xxxooo",
    "POST /activities/{published}/take-back": "-xxxooo",
    "POST /activities/{draft}/publish": "-xxxooo",
    "POST /activities/{published}/copy": "-xxxooo",
    "POST /activities/{published}/reopen": "-xxxooo",
    "POST /activities/{published}/void": "-xxxooo",
    "POST /activities/{published}/restore": "-xxxooo",
    "POST /activities/{published}/cancel": "-xxxooo",
    "POST /activities/{published}/close": "-xxxooo",
    "POST /activities/{published}/end": "-xxxooo",
    "POST /activities/{published}/end/preview": "-xxxooo",
    "POST /activities/{published}/end/undo": "-xxxooo",
    "POST /shifts/{shift}/cancel": "-xxxooo",
    "POST /shifts/{shift}/sign-ups": "-oooooo",
    "GET /shifts/{shift}/series": "ooooooo",
    "POST /shifts/{shift}/series/sign-ups": "-oooooo",
    "POST /shifts/{shift}/series/withdraw": "-oooooo",
    "GET /activities/{published}/rota": "-xxxooo",
    "GET /activities/{published}/rota/export": "-xxxooo",
    "GET /activities/{draft}/sign-up-form": "xxxxooo",
    "PUT /activities/{published}/sign-up-form": "-xxxooo",
    "GET /activities/{published}/emergency-contacts": "-xxxxxx",  # the person in charge only
    "GET /sign-ups/{sign_up}/answers": "-oxxxxx",
    "PUT /sign-ups/{sign_up}/answers": "-oxxxxx",
    "GET /activities/{draft}/agreement": "xxxxooo",
    "PUT /activities/{published}/agreement": "-xxxooo",
    "GET /activities/{published}/agreement/acceptances": "-xxxooo",
    "GET /activities/{published}/agreement/acceptances/mine": "-oooooo",
    "POST /activities/{published}/agreement/acceptances": "-oooooo",  # own family only
    "POST /activities/{published}/agreement/papers": "-xxxooo",
    "DELETE /activities/{published}/agreement/papers/{view}": "-xxxooo",
    "POST /sign-ups/{sign_up}/stand-in-offer": "-oxxxxx",
    "DELETE /sign-ups/{sign_up}/stand-in-offer": "-oxxxxx",
    "GET /activities/{draft}/stand-in-offers": "xxxxooo",
    "POST /shifts/{shift}/stand-in-offers/{view}/take": "-oooooo",
    "GET /shifts/{shift}/pairs": "-xxxooo",
    "POST /shifts/{shift}/pairs/{person}/check": "-xxxooo",
    "GET /sign-ups/children": "-oooooo",
    "GET /shifts/{shift}/suggestions": "-xxxooo",
    "GET /shifts/{shift}/invitations": "-xxxooo",
    "POST /shifts/{shift}/invitations": "-xxxooo",
    "POST /shifts/{shift}/invitations/decline": "-oxxxxx",
    "GET /sign-ups/invitations": "-oooooo",
    "GET /sign-ups/mine": "-oooooo",
    "GET /sign-ups/{sign_up}": "-oxxooo",
    "POST /sign-ups/{sign_up}/withdraw": "-oxxooo",
    "POST /sign-ups/{sign_up}/accept": "-xxxooo",
    "POST /sign-ups/{sign_up}/decline": "-xxxooo",
    "POST /sign-ups/{sign_up}/move": "-xxxooo",
    "POST /shifts/{shift}/entries": "-xxxooo",
    "GET /shifts/{shift}/sheet": "-xxxooo",
    "POST /shifts/{shift}/sheet": "-xxxooo",
    "GET /kiosks": "-xxoooo",  # limited to the caller's venues
    "POST /kiosks": "-xxxooo",
    "POST /kiosks/{kiosk}/revoke": "-xxxooo",
    "POST /kiosks/pairings": "ooooooo",
    "POST /kiosks/scans": "xxxxxxx",  # a kiosk's token only
    "GET /kiosks/codes/{person}": "-oxxxoo",
    "DELETE /kiosks/own-code": "-oooooo",
    "GET /sign-ups/mine/calendar-link": "-oooooo",
    "DELETE /sign-ups/mine/calendar-link": "-oooooo",
    "POST /kiosks/codes/{person}": "-oxxxoo",
    "POST /check-ins": "-oooooo",
    "POST /check-outs": "-oooooo",
    "POST /check-ins/join": "-oooooo",
    "GET /shifts/{shift}/arrivals": "-xxxooo",
    "POST /shifts/{shift}/arrivals/accept": "-xxxooo",
    "POST /sign-ups/{sign_up}/not-here": "-xxxooo",
    "POST /sign-ups/{sign_up}/listed-match": "-xxxooo",
    "POST /activities/{published}/joining": "-xxxooo",
    "GET /shifts/{shift}/code": "-xxxooo",
    "POST /shifts/{shift}/roll-call": "-xxxooo",
    "POST /shifts/{shift}/roll-call/everyone": "-xxxooo",
    "POST /shifts/{shift}/roll-call/everyone/undo": "-xxxooo",
    "POST /shifts/{shift}/pasted-list": "-xxxooo",
    "POST /attendances/{attendance}/correct": "-xxxooo",
    "POST /activities/{published}/messages": "-xxxooo",
    "GET /activities/{published}/messages": "-xxxooo",
    "POST /activities/{published}/repeat": "-xxxooo",
    "PATCH /activities/{draft}/series": "-xxxooo",
    "POST /activities/{published}/series/cancel": "-xxxooo",
    "PUT /activities/{published}/results": "-xxxooo",
    "PUT /activities/{published}/summary": "-xxxooo",
    "POST /activities/{published}/photos": "-xxxooo",
    "GET /activities/{published}/photos": "-xxxooo",
    "GET /activities/{published}/photos/{photo}": "-xxxooo",
    "DELETE /activities/{published}/photos/{photo}": "-xxxooo",
    "PUT /activities/{published}/co-hosts": "-xxxooo",
    "POST /activities/bulletins": "-xxxooo",
    "GET /activities/bulletins": "-xxxooo",
    "GET /activities/bulletins/{bulletin}": "-xxxooo",
    "PATCH /activities/bulletins/{bulletin}": "-xxxooo",
    "POST /activities/bulletins/{bulletin}/issue": "-xxxooo",
    "GET /activities/bulletins/{bulletin}/bulletin.docx": "-xxxooo",
    "PUT /activities/bulletins/{bulletin}/news": "-xxxxoo",
    "DELETE /activities/bulletins/{bulletin}": "-xxxooo",
    "GET /outstanding/activities": "-xxxooo",
    "GET /today/activities": "-xxoooo",
    "GET /search/activities": "-xxoooo",
    "GET /schedule": "-xxxooo",
    "GET /schedule/duties/{published}/people": "-xxxooo",
    "GET /schedule/duties/{published}/months/2026-11": "-xxxooo",
    "POST /schedule/duties/{published}/months/2026-11/discard": "-xxxooo",
    "GET /overview/turnout": "-xxxooo",
    "POST /activities/{published}/picture": "-xxxooo",
    "DELETE /activities/{published}/picture": "-xxxooo",
    "GET /rosters": "-xxxooo",
    "GET /rosters/export": "-xxxooo",
    "GET /rosters/looks": "-xxoxoo",  # limited to the caller's subtree
    "GET /rosters/views": "-oooooo",  # own views only
    "PUT /rosters/views": "-oooooo",
    "DELETE /rosters/views/{view}": "-oooooo",
    "POST /imports/activities": "-xxxxoo",
    "GET /imports/activities/template": "-xxoxoo",
    "GET /imports/activities/{job}": "-xxxxoo",
    "GET /imports/activities/{job}/problems": "-xxxxoo",
    "GET /imports/activities/{job}/review": "-xxxxoo",
    "GET /imports/activities/{job}/mapping": "-xxxxoo",
    "POST /imports/activities/{job}/choices": "-xxxxoo",
    "POST /imports/activities/{job}/decision": "-xxxxoo",
    "GET /imports/activities/{job}/undo": "-xxxxoo",
    "GET /imports/activities/{job}/undo/records": "-xxxxoo",
    "POST /imports/activities/{job}/undo": "-xxxxoo",
    "POST /imports/activities/{job}/undo/preview": "-xxxxoo",
}
QUERIES = {
    "/activities/bulletins": f"?organisation_id={TOWN}",
    "/outstanding/activities": f"?from=2026-11-01&to=2026-11-30&organisation_id={TOWN}",
    "/overview/turnout": f"?organisation_id={TOWN}",
    "/schedule": f"?from=2026-11-01T00:00:00Z&to=2026-12-01T00:00:00Z&organisation_id={TOWN}",
    "/search/activities": "?word=a",
    "/rosters": "?activity_id={published}",
    "/rosters/export": "?activity_id={published}&format=csv",
}


PHOTO = "9f" * 12


class Scene:
    """One activity with a sign-up and an attendance, one draft, and the callers."""

    values: ClassVar[dict[str, str]] = {}

    def __init__(self, service: ActivitiesService) -> None:
        self.service = service
        build_once(service.store.database, "access scene", self._add_records)
        self.person = self.values["person"]

    def _add_records(self) -> None:
        service = self.service
        person = service.put_volunteer()
        published = service.publish_activity()
        shift_id, _ = shift_and_role_ids(published)
        Scene.values = {
            "published": published["activity_id"],
            "draft": service.create_draft()["activity_id"],
            "shift": shift_id,
            "sign_up": service.sign_up(shift_id, person).json["sign_up_id"],
            "attendance": self._attend(service),
            "job": self._import(service),
            "photo": PHOTO,
            "bulletin": start(service, log_activity(service))["bulletin_id"],
            "kiosk": add_kiosk(service)["kiosk_id"],
            "person": person,
            "view": "9d" * 12,
        }
        service.store.photos.insert(
            {
                "_id": PHOTO,
                "activity_id": published["activity_id"],
                "place": 0,
                "data": b"x",
                "about": "",
                "width": 1,
                "height": 1,
                "added_at": service.clock(),
            }
        )

    @staticmethod
    def _import(service: ActivitiesService) -> str:
        by = service.bearer(ORGANISER, [("coordinator", PATHS[COUNTY])])
        response = service.client.post("/api/v1/imports/activities", data=import_form(), headers=by)
        return str(response.json["id"])

    @staticmethod
    def _attend(service: ActivitiesService) -> str:
        interval = {
            "attendance_id": new_id(),
            "check_in_at": service.from_now(hours=49),
            "check_out_at": service.from_now(hours=50),
            "checked_in_by": "code",
            "checked_out_by": "code",
            "recorded_by": None,
            "reason": None,
            "revision": 1,
            "void": False,
        }
        shift_id, _ = shift_and_role_ids(service.publish_activity(title="去过的活动"))
        row = service.sign_up(shift_id, service.put_volunteer()).json["sign_up_id"]
        service.store.sign_ups.rows.update_one({"_id": row}, {"$set": {"intervals": [interval]}})
        return interval["attendance_id"]

    def headers(self, caller: str) -> dict[str, str]:
        if caller == "public":
            return {}
        person = self.person if caller == "self" else self.service.put_volunteer(new_id())
        if caller in ("self", "volunteer"):
            return self.service.bearer(person)
        if caller == "elsewhere":
            return self.service.bearer(person, [("administrator", PATHS[OTHER])])
        return self.service.bearer(person, [(caller, PATHS[COUNTY])])

    def status_for(self, line: str, caller: str) -> int:
        method, template = line.split(" ")
        path = template.format(**self.values) + QUERIES.get(template, "").format(**self.values)
        auth = self.headers(caller) | {"If-Match": '"1"'}
        if line == "POST /imports/activities":
            return self.service.client.post(
                f"/api/v1{path}", data=import_form(), headers=auth
            ).status_code
        if line.endswith(("/photos", "/picture")) and method == "POST":
            data = {"photo" if line.endswith("/photos") else "picture": (io.BytesIO(b"x"), "a.jpg")}
            return self.service.client.post(f"/api/v1{path}", data=data, headers=auth).status_code
        body = BODIES.get(line, lambda _: None)(self.service)
        return self.service.request(method, path, body, by=auth).status_code


def import_form() -> dict[str, Any]:
    """Return the form data for importing one activity."""
    head = "编号,活动名称,活动类别,日期,起止时间,岗位,人数,活动地点"
    row = "1,义诊,健康,2027-03-01,09:00-12:00,引导,3,广场"
    return {"organisation_id": TOWN, "file": (io.BytesIO(f"{head}\n{row}\n".encode()), "a.csv")}


def _claim(service: ActivitiesService) -> dict[str, Any]:
    return {"token": "x" * 39}


def _acceptance(service: ActivitiesService) -> dict[str, Any]:
    return {"agreement_version": 1, "volunteer_ids": [ORGANISER]}


def _reason(service: ActivitiesService) -> dict[str, Any]:
    return {"reason": "台风"}


BODIES: dict[str, Callable[[ActivitiesService], Any]] = {
    "POST /activities": activity_fields,
    "POST /shifts/{shift}/invitations": lambda service: {
        "volunteer_ids": [service.put_volunteer()]
    },
    "POST /activities/now": lambda service: start_now(service).body,
    "POST /activities/held": lambda service: log_past_activity(service).body,
    "PUT /activities/{published}/belongs-to": lambda _: {"belongs_to": []},
    "PUT /activities/{published}/nature": lambda _: {"nature": "talk"},
    "PUT /activities/{published}/venue": lambda _: {"place_id": None},
    "PUT /activities/{published}/co-hosts": lambda _: {"co_hosts": []},
    "POST /activities/bulletins": lambda service: {"activity_ids": [log_activity(service)]},
    "PATCH /activities/bulletins/{bulletin}": lambda _: {"number": 2},
    "PUT /activities/bulletins/{bulletin}/news": lambda _: {},
    "PATCH /activities/{draft}": lambda _: {"title": "新名称"},
    "PATCH /activities/{draft}/series": lambda _: {"title": "新名称"},
    "POST /activities/{draft}/effects": lambda _: {"title": "新名称"},
    "POST /activities/{published}/messages": lambda _: {"text": "请带雨具"},
    "POST /activities/{published}/repeat": lambda _: {"times": 1},
    "PUT /activities/{published}/summary": lambda _: {"summary": "顺利"},
    "POST /activities/{published}/void": _reason,
    "POST /activities/{published}/restore": _reason,
    "POST /activities/{published}/cancel": _reason,
    "POST /activities/{published}/series/cancel": _reason,
    "POST /shifts/{shift}/cancel": _reason,
    "POST /shifts/{shift}/sheet": lambda _: {
        "rows": [{"written": "x", "came_at": "2026-11-23T02:00:00Z"}]
    },
    "POST /shifts/{shift}/entries": lambda _: {"people": [{"written": "x"}], "word": "x"},
    "POST /shifts/{shift}/sign-ups": lambda _: {},
    "POST /sign-ups/{sign_up}/decline": lambda _: {},
    "PUT /activities/{published}/sign-up-form": lambda _: {
        "questions": [],
        "emergency_contact": "off",
    },
    "PUT /activities/{published}/agreement": lambda _: {"text": "协议"},
    "POST /activities/{published}/agreement/acceptances": _acceptance,
    "POST /activities/{published}/agreement/papers": _acceptance,
    "POST /kiosks": lambda _: {"place_id": VENUE, "name": "前台"},
    "POST /kiosks/pairings": lambda _: {"pairing_code": "0" * 12},
    "POST /kiosks/scans": lambda _: {"token": "x", "code": "0" * 10},
    "POST /check-ins": _claim,
    "POST /check-outs": _claim,
    "POST /sign-ups/{sign_up}/listed-match": lambda _: {"same": True},
    "POST /check-ins/join": lambda _: {"token": "x"},
    "POST /activities/{published}/joining": lambda _: {"allowed": True},
    "POST /shifts/{shift}/arrivals/accept": lambda _: {"sign_up_ids": ["0" * 24]},
    "POST /shifts/{shift}/roll-call": lambda _: {
        "rows": [{"volunteer_id": "0" * 24, "action": "in"}]
    },
    "POST /shifts/{shift}/roll-call/everyone/undo": lambda _: {"at": "2026-11-23T10:00:00+08:00"},
    "POST /shifts/{shift}/pasted-list": lambda _: {"text": "1. 王芳", "word": "接龙"},
    "PUT /rosters/views": lambda _: {"name": "候补", "words": {"status": "waitlisted"}},
    "POST /imports/activities/{job}/choices": lambda _: {},
    "POST /imports/activities/{job}/decision": lambda _: {"accept_valid": True},
    "POST /attendances/{attendance}/correct": lambda _: {"void": True, "reason": "登记错误"},
}


@pytest.mark.usefixtures("check_openapi")
@pytest.mark.parametrize("line", sample(list(TABLE), "routes"))
def test_route_admits_only_the_listed_callers(service: ActivitiesService, line: str) -> None:
    scene = Scene(service)
    actual = "".join(outcome(scene.status_for(line, caller)) for caller in CALLERS)
    assert actual == TABLE[line]


def outcome(status: int) -> str:
    return {401: "-", 403: "x", 404: "x"}.get(status, "o")


def test_person_in_charge_can_accept_applicants_without_a_role(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity(mode="organiser_chooses"))
    sign_up_id = service.sign_up(shift_id, service.put_volunteer()).json["sign_up_id"]
    assert (
        service.request("POST", f"/sign-ups/{sign_up_id}/accept", by=ORGANISER).status_code == 200
    )
