"""The links and frame that the pages before and after an ending share."""

from collections.abc import Sequence
from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.core.attendance.operations.arrival_list import (
    ArrivalList,
    shortlist_arrivals,
)
from services.activities.core.programme.domain.records import Activity, Shift
from shared.pages import Form, show, t


def get_chosen_shift_id() -> str | None:
    return request.args.get("shift") or None


def build_url(activity_id: str, path: str) -> str:
    shift_id = get_chosen_shift_id()
    query = f"?shift={shift_id}" if shift_id and shift_id.isalnum() else ""
    return f"/organise/{activity_id}/{path}{query}"


def show_page(template: str, activity: Activity, form: Form, **values: Any) -> Response:
    key = activity["_id"]
    shift_id = get_chosen_shift_id()
    is_known = shift_id in {shift["shift_id"] for shift in activity["shifts"]}
    return show(
        template,
        title=values.pop("title", t("结束活动", "End activity")),
        status=form.status,
        back=(f"/onsite/{shift_id}" if is_known else f"/organise/{key}", activity["title"]),
        activity=activity,
        form=form,
        url=f"/organise/{key}",
        here_url=build_url(key, "close"),
        **values,
    )


def list_waiting(shifts: Sequence[Shift], context: Context) -> ArrivalList:
    """Return the people who joined these shifts at the door and still wait for a decision."""
    return shortlist_arrivals([shift["shift_id"] for shift in shifts], context)
