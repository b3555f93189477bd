"""Course views: a learner's progress and the organiser's attendance sheet (出勤簿).

``standing`` is a learner's attendance status at a lesson, such as "present" or "excused".

A lesson is a shift of a course, and ``row`` is a learner's sign-up for it. Her course results are
in her replica's ``earned``, with ISO days in ``date`` and ``until`` (the expiry, or None). A result
is ``void`` if she did not pass, and ``revoked`` if the office took the pass back. A void interval,
in contrast, is an attendance that was struck out.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from operator import itemgetter
from typing import Literal

from services.activities.context import Context
from services.activities.core.courses import domain as courses_domain
from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import enrolment
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from shared.json_types import JsonDict

_MAX_SUGGESTIONS = 5


class LessonView(Shift):
    """A lesson with the learner's sign-up and attendance status."""

    row: SignUp
    standing: str


def my_courses(volunteer_id: str, *, context: Context, now: datetime) -> JsonDict:
    """Return a learner's courses as {learning, unpassed, passed, open, today}.

    ``learning``: courses in progress, with their lessons.
    ``unpassed``: the last year's other courses that accepted her, latest first.
    ``passed``: passes, latest first, with the next course if the qualification expires soon.
    ``open``: activities that the earned qualifications make the learner eligible for.
    """
    store = context.store
    today = context.today
    rows = _group_by(
        store.learners.list_for_person(volunteer_id, now - timedelta(days=366)), "activity_id"
    )
    activities = store.activities.get_many(rows)
    learning = [
        _course_progress(activity, rows[key], context, now) for key, activity in activities.items()
    ]
    person = store.people.get(volunteer_id) or {"qualifications": []}
    earned = enrolment.valid_passes(person)
    expiry_horizon = (today + timedelta(days=60)).isoformat()
    for result in earned:
        expires_soon = (
            result["qualification"] and result["until"] and result["until"] <= expiry_horizon
        )
        result["following"] = (
            store.learners.next_course(result["qualification"], now) if expires_soon else None
        )
    qualifications = enrolment.qualifications_on(person, today)
    names = sorted(
        {result["qualification"] for result in earned if result["qualification"]} & qualifications
    )
    candidates = store.learners.list_activities_requiring(names, now) if names else []
    shown_ids = {result["activity_id"] for result in earned}
    shown_ids |= {course["activity"]["_id"] for course in learning if course}
    unpassed = [
        _describe_unpassed(activity, rows[key], person, context, now)
        for key, activity in activities.items()
        if key not in shown_ids
    ]
    return {
        "unpassed": sorted(filter(None, unpassed), key=itemgetter("date"), reverse=True),
        "learning": sorted(filter(None, learning), key=lambda course: course["next"]["start"]),
        "passed": sorted(earned, key=lambda result: result["date"], reverse=True),
        "open": [
            activity for activity in candidates if set(activity["qualifications"]) <= qualifications
        ][:_MAX_SUGGESTIONS],
        "today": today.isoformat(),
    }


def _describe_unpassed(
    activity: Activity,
    rows: Sequence[SignUp],
    person: VolunteerReplica,
    context: Context,
    now: datetime,
) -> JsonDict | None:
    """Return her result in a course without a pass, or None if she never had a place in it.

    Its ``outcome`` is "failed", "revoked", "cancelled", or "pending" until her pass is recorded.
    """
    percent = context.settings.lesson_percent
    result = courses_domain.course_result(activity, rows, percent, context.zone)
    has_joined = any(row["status"] == "accepted" or row["intervals"] for row in rows)
    if result is None or not has_joined or activity.get("voided"):
        return None
    terms = courses.get_course_terms(activity) or courses.DEFAULT_TERMS
    stored = (
        entry for entry in person.get("earned", ()) if entry["activity_id"] == activity["_id"]
    )
    if activity["status"] == "cancelled":
        outcome = "cancelled"
    elif any(entry.get("revoked") for entry in stored):
        outcome = "revoked"
    else:
        outcome = "failed" if result["void"] else "pending"
    qualification = result["qualification"]
    return {
        **result,
        "outcome": outcome,
        "needed": enrolment.required_lesson_count(terms, result["lessons"]),
        "following": qualification and context.store.learners.next_course(qualification, now),
    }


def _course_progress(
    activity: Activity, rows: Iterable[SignUp], context: Context, now: datetime
) -> JsonDict | None:
    """Return the learner's progress in a course, or None if they have no lessons left.

    ``whole`` counts all its lessons, even those before she joined, and ``needed`` those required to
    pass. ``been`` counts those that she attended for at least ``lesson_percent`` of their length.
    """
    by_shift = {row["shift_id"]: row for row in rows}
    lessons: list[LessonView] = [
        {
            **lesson,
            "row": by_shift[lesson["shift_id"]],
            "standing": _attendance_status(lesson, by_shift[lesson["shift_id"]], context, now),
        }
        for lesson in courses.lessons(activity)
        if lesson["shift_id"] in by_shift
    ]
    upcoming = [
        lesson
        for lesson in lessons
        if lesson["end"] > now and lesson["row"]["status"] in ACTIVE_STATUSES
    ]
    if not upcoming or activity["status"] == "cancelled":
        return None
    terms = courses.get_course_terms(activity) or courses.DEFAULT_TERMS
    total = len(courses.lessons(activity))
    return {
        "activity": activity,
        "terms": terms,
        "lessons": lessons,
        "next": upcoming[0],
        "whole": total,
        "needed": enrolment.required_lesson_count(terms, total),
        "been": sum(
            courses_domain.has_attended(lesson, lesson["row"], context.settings.lesson_percent)
            for lesson in lessons
        ),
    }


def attendance_sheet(activity: Activity, *, context: Context, now: datetime) -> JsonDict:
    """Return a course's attendance sheet as {lessons, learners}, with learners sorted by name.

    A learner is {name, number, volunteer_id, cells, attended, passed}. A cell is {standing,
    sign_up_id, attendance_id}, or None for a lesson before the learner joined.
    """
    lessons = courses.lessons(activity)
    min_percent = context.settings.lesson_percent
    learners = []
    by_volunteer = _group_by(
        context.store.sign_ups.list_for_course(activity["_id"]), "volunteer_id"
    )
    revoked = {
        volunteer_id
        for volunteer_id, person in context.store.people.get_many(by_volunteer).items()
        for entry in person.get("earned", ())
        if entry["activity_id"] == activity["_id"] and entry.get("revoked")
    }
    # The store returns the sign-ups by name, and grouping keeps that order.
    for volunteer_id, rows in by_volunteer.items():
        by_shift = {row["shift_id"]: row for row in rows if row["status"] != "declined"}
        pairs = [(lesson, by_shift.get(lesson["shift_id"])) for lesson in lessons]
        if not by_shift:
            continue
        outcome = courses_domain.course_result(activity, rows, min_percent, context.zone) or {}
        learners.append(
            {
                **{name: rows[0][name] for name in ("name", "number", "volunteer_id")},
                "cells": [_attendance_cell(lesson, row, context, now) for lesson, row in pairs],
                "attended": outcome["attended"],
                "passed": not outcome["void"] and volunteer_id not in revoked,
            }
        )
    return {"lessons": lessons, "learners": learners}


def _attendance_cell(
    lesson: Shift, row: SignUp | None, context: Context, now: datetime
) -> JsonDict | None:
    if row is None:
        return None
    attendance_ids = [
        interval["attendance_id"] for interval in row["intervals"] if not interval["void"]
    ]
    return {
        "standing": _attendance_status(lesson, row, context, now),
        "sign_up_id": row["_id"],
        "attendance_id": attendance_ids[-1] if attendance_ids else None,
    }


def _attendance_status(lesson: Shift, row: SignUp, context: Context, now: datetime) -> str:
    grace = timedelta(minutes=context.settings.lesson_grace_minutes)
    return courses_domain.attendance_status(lesson, row, now, grace)


def _group_by(
    rows: Iterable[SignUp], name: Literal["activity_id", "volunteer_id"]
) -> dict[str, list[SignUp]]:
    groups: defaultdict[str, list[SignUp]] = defaultdict(list)
    for row in rows:
        groups[row[name]].append(row)
    return groups
