"""The review of a back-entry's pasted list leads with the lines that need the organiser."""

import gzip
import re

import pytest

from tests.integration.activities.group_notes import (
    GROUP_SIZE,
    MAX_PAGE_BYTES,
    NAMES,
    NGINX_GZIP_LEVEL,
    group_note,
    phone_of,
)

# A remark about her times would be shown too, because it may change her hours.
ABOUT_TIMES = re.compile("晚到半小时，|，下午三点前要走|上午可以，下午要接孩子放学，")


def review(town, text):
    text = ABOUT_TIMES.sub("", text)
    form = town.browser().get("/organise/held").forms["sheet-form"]
    form["people"] = text.replace(phone_of(0), "")  # a volunteer of the town has that phone
    return form.submit("do", index=0)


def key_of(item):
    return item.select_one("[name^='who.']")["name"].removeprefix("who.")


@pytest.mark.slow
def test_a_whole_group_shows_only_the_line_with_a_question(town):
    page = review(town, f"{group_note(GROUP_SIZE - 1)}\n500. 王芳 不去了")

    [question] = page.html.select("#to-decide .item")
    assert "王芳" in question.text
    assert len(page.html.select("details#settled:not([open]) .item")) == GROUP_SIZE - 1
    assert "New: 499" in page.html.select_one("#settled > summary").text
    assert NAMES[1] not in page.html.find(id="adults").text
    assert len(gzip.compress(page.body, NGINX_GZIP_LEVEL)) < MAX_PAGE_BYTES


def test_a_folded_line_can_be_skipped_or_given_its_own_times(town):
    page = review(town, group_note(40))
    skipped, late = (key_of(item) for item in page.html.select("#settled .item")[:2])
    form = page.forms["sheet-form"]
    form[f"who.{skipped}"] = "skip"
    form[f"from.{late}"] = "09:30"

    page = form.submit("do", index=0)

    assert [key_of(item) for item in page.html.select("#to-decide .item")] == [late]
    assert page.forms["sheet-form"][f"from.{late}"].value == "09:30"
    assert page.forms["sheet-form"][f"who.{skipped}"].value == "skip"
    assert "New: 38 · Skipped: 1" in page.html.select_one("#settled > summary").text
