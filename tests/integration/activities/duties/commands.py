"""Valid calls of the duty routes, for the retry table."""

from tests.integration.activities.commands import Call
from tests.integration.activities.duties.office import DECEMBER, DUTY, JANUARY, DutyOffice
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_id_of

_MEI = "0c" * 12


def _call(service: ActivitiesService, path: str, body=None) -> Call:
    """Call a duty in which one woman is drafted for every Wednesday."""
    duty = DutyOffice(service)
    duty.assign(2, service.put_volunteer(_MEI), "weekly")
    body = body(duty) if callable(body) else body
    return Call(duty.path + path, body, service.organiser_headers())


def create_duty(service: ActivitiesService) -> Call:
    return Call("/schedule/duties", DUTY, service.organiser_headers())


def change_duty(service: ActivitiesService) -> Call:
    return _call(service, "", {"places": 3})


def end_duty(service: ActivitiesService) -> Call:
    return _call(service, "/end")


def add_members(service: ActivitiesService) -> Call:
    return _call(service, "/people", {"everyone": True})


def change_member(service: ActivitiesService) -> Call:
    return _call(service, f"/people/{_MEI}", {"weekdays": ["mon"]})


def remove_member(service: ActivitiesService) -> Call:
    return _call(service, f"/people/{_MEI}")


def record_leave(service: ActivitiesService) -> Call:
    return _call(service, "/leave", {"volunteer_id": _MEI, "first_day": "2026-12-09"})


def cancel_leave(service: ActivitiesService) -> Call:
    call = record_leave(service)
    leave = service.request("POST", call.path, call.body, by=call.by).json
    return Call(f"{call.path}/{leave['leave_id']}", None, call.by)


def draft_seat(service: ActivitiesService) -> Call:
    return _call(service, f"/months/{DECEMBER}/assignments", lambda duty: duty.seat(4, _MEI))


def remove_seat(service: ActivitiesService) -> Call:
    return _call(service, f"/months/{DECEMBER}/removals", lambda duty: duty.seat(2, _MEI))


def copy_month(service: ActivitiesService) -> Call:
    return _call(service, f"/months/{JANUARY}/copy")


def fill_month(service: ActivitiesService) -> Call:
    return _call(service, f"/months/{DECEMBER}/fill")


def leave_name_off(service: ActivitiesService) -> Call:
    body = {"volunteer_id": _MEI, "is_named": False}
    return _call(service, f"/months/{DECEMBER}/sheet-names", body)


def discard_month(service: ActivitiesService) -> Call:
    return _call(service, f"/months/{DECEMBER}/discard")


def confirm_month(service: ActivitiesService) -> Call:
    return _call(service, f"/months/{DECEMBER}/confirm", {})


def replace_seat(service: ActivitiesService) -> Call:
    other = service.put_volunteer()
    path = f"/months/{DECEMBER}/replacements"
    return _call(service, path, lambda duty: duty.seat(2, _MEI, replacement_id=other))


def swap_seats(service: ActivitiesService) -> Call:
    def body(duty: DutyOffice) -> dict:
        return duty.seat(2, _MEI, other_shift_id=duty.shifts()[4]["shift_id"])

    return _call(service, f"/months/{DECEMBER}/swaps", body)


def paste_rota(service: ActivitiesService) -> Call:
    service.put_volunteer(name="沈桂芳")
    return _call(
        service, f"/months/{DECEMBER}/rotas", {"text": "12月2日 沈桂芳(待定)\n12月4日 沈桂芳"}
    )


def upload_rota(service: ActivitiesService) -> Call:
    call = paste_rota(service)
    return Call(f"{call.path}/files", call.body, call.by)


def _call_rota(service: ActivitiesService, action: str) -> Call:
    call = paste_rota(service)
    [rota] = service.request("POST", call.path, call.body, by=call.by).json["items"]
    answer = {"key": rota["questions"][0]["key"], "value": "yes"} if action == "answers" else {}
    return Call(f"{call.path}/{action}", {"rota_id": rota["rota_id"], **answer}, call.by)


def answer_rota(service: ActivitiesService) -> Call:
    return _call_rota(service, "answers")


def place_rota(service: ActivitiesService) -> Call:
    return _call_rota(service, "place")


def close_rota(service: ActivitiesService) -> Call:
    return _call_rota(service, "close")


def undo_rota(service: ActivitiesService) -> Call:
    return _call_rota(service, "undo")


def close_duty(service: ActivitiesService) -> Call:
    return _call(service, "/closures", {"first_day": "2026-12-09"})


def reopen_duty(service: ActivitiesService) -> Call:
    call = close_duty(service)
    closure = service.request("POST", call.path, call.body, by=call.by).json
    return Call(f"{call.path}/{closure['closure_id']}", None, call.by)


def note_children(service: ActivitiesService) -> Call:
    mei = service.put_volunteer()
    sign_up = service.sign_up(shift_id_of(service.publish_activity()), mei).json
    return Call(f"/sign-ups/{sign_up['sign_up_id']}/children-along", {"count": 1}, mei)
