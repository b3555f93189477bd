"""The Remind button of the table by organisation."""

from flask import Response

from services.hours.context import Context
from services.hours.reporting.outstanding.operations import (
    NobodyToRemind,
    NothingToRecordYet,
    remind_to_record,
)
from shared.office.hours_table_links import TOTALS_URL
from shared.office.outstanding.schemas import OutstandingArgs
from shared.pages import Form, Pages, done
from shared.web import allow, current

REMINDER_URL = f"{TOTALS_URL}/remind"


def pages(context: Context) -> Pages:
    routes = Pages("recording_reminders", __name__)

    @routes.post(REMINDER_URL)
    @allow("coordinator")
    def remind() -> Response:
        body = Form().load(OutstandingArgs())
        try:
            name, is_new = remind_to_record(**body, by=current(), context=context)
        except (NobodyToRemind, NothingToRecordYet) as refusal:
            return done(TOTALS_URL, refusal.text("zh"), refusal.text("en"), is_refusal=True)
        if is_new:
            return done(TOTALS_URL, f"已提醒{name}。", f"{name} has been reminded.")
        return done(
            TOTALS_URL,
            f"今天已提醒过{name}，不再重复发送。",
            f"{name} has had one reminder today, and gets no other.",
        )

    return routes
