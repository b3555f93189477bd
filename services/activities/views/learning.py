"""Courses as a learner sees hers, and as their organiser's attendance sheet (出勤簿) has them."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from typing import Any

from services.activities.context import Context
from services.activities.domain import courses
from services.activities.domain.placing import LIVE
from shared.storage.mongo import Document

Plain = dict[str, Any]
_MOST_OPEN = 5


def my_courses(volunteer_id: str, *, context: Context, now: datetime) -> Plain:
    """{learning, passed, open}: her courses that go on, each with its lessons; what she has passed,
    the latest first, with the next course where it ends soon; and activities that what she has
    earned lets her into."""
    store, today = context.store, context.today
    rows = _by(store.learners.of_person(volunteer_id, now - timedelta(days=366)), "activity_id")
    activities = store.activities.get_many(rows)
    learning = [_course(one, rows[key], context, now) for key, one in activities.items()]
    person = store.people.get(volunteer_id) or {"qualifications": []}
    earned = courses.valid_passes(person)
    soon = (today + timedelta(days=60)).isoformat()
    for one in earned:
        ends = one["qualification"] and one["until"] and one["until"] <= soon
        one["following"] = store.learners.next_course(one["qualification"], now) if ends else None
    held = courses.holds(person, today)
    names = sorted({one["qualification"] for one in earned if one["qualification"]} & held)
    asking = store.learners.asking(names, now) if names else []
    return {
        "learning": sorted(filter(None, learning), key=lambda one: one["next"]["start"]),
        "passed": sorted(earned, key=lambda one: one["date"], reverse=True),
        "open": [one for one in asking if set(one["qualifications"]) <= held][:_MOST_OPEN],
        "today": today.isoformat(),
    }


def _course(
    activity: Document, rows: Iterable[Document], context: Context, now: datetime
) -> Plain | None:
    """None: nothing of it is ahead of her."""
    mine = {row["shift_id"]: row for row in rows}
    lessons = [
        {**lesson, "row": mine[lesson["shift_id"]]}
        | {"standing": _standing(lesson, mine[lesson["shift_id"]], context, now)}
        for lesson in courses.lessons(activity)
        if lesson["shift_id"] in mine
    ]
    ahead = [one for one in lessons if one["end"] > now and one["row"]["status"] in LIVE]
    if not ahead or activity["status"] == "cancelled":
        return None
    terms, whole = courses.terms_of(activity) or courses.USUAL, len(courses.lessons(activity))
    return {
        "activity": activity,
        "terms": terms,
        "lessons": lessons,
        "next": ahead[0],
        "whole": whole,
        "needed": courses.needed(terms, whole),
        "been": sum(
            courses.attended(one, one["row"], context.settings.lesson_percent) for one in lessons
        ),
    }


def attendance_sheet(activity: Document, *, context: Context, now: datetime) -> Plain:
    """{lessons, learners}: by name; each learner has {name, number, volunteer_id, cells, attended,
    passed}, a cell is {standing, sign_up_id, attendance_id}; None in lessons before she joined."""
    lessons, least = courses.lessons(activity), context.settings.lesson_percent
    learners = []
    by_volunteer = _by(context.store.learners.rows(activity["_id"]), "volunteer_id")
    revoked = {
        volunteer_id
        for volunteer_id, person in context.store.people.those(by_volunteer).items()
        for entry in person.get("earned", ())
        if entry["activity_id"] == activity["_id"] and entry.get("revoked")
    }
    for volunteer_id, rows in by_volunteer.items():
        mine = {row["shift_id"]: row for row in rows if row["status"] != "declined"}
        pairs = [(lesson, mine.get(lesson["shift_id"])) for lesson in lessons]
        if not mine:
            continue
        found = courses.outcome(activity, rows, least, context.zone) or {}
        learners.append(
            {
                **{name: rows[0][name] for name in ("name", "number", "volunteer_id")},
                "cells": [_cell(lesson, row, context, now) for lesson, row in pairs],
                "attended": found["attended"],
                "passed": not found["void"] and volunteer_id not in revoked,
            }
        )
    return {"lessons": lessons, "learners": learners}


def _cell(
    lesson: Mapping[str, Any], row: Document | None, context: Context, now: datetime
) -> Plain | None:
    if row is None:
        return None
    stands = [one["attendance_id"] for one in row["intervals"] if not one["void"]]
    return {
        "standing": _standing(lesson, row, context, now),
        "sign_up_id": row["_id"],
        "attendance_id": stands[-1] if stands else None,
    }


def _standing(lesson: Mapping[str, Any], row: Document, context: Context, now: datetime) -> str:
    grace = timedelta(minutes=context.settings.lesson_grace_minutes)
    return courses.standing(lesson, row, now, grace)


def _by(rows: Iterable[Document], name: str) -> dict[str, list[Document]]:
    found: defaultdict[str, list[Document]] = defaultdict(list)
    for row in rows:
        found[row[name]].append(row)
    return found
