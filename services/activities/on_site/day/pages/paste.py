"""Add people to a shift from a typed name or a pasted list, such as a WeChat 接龙.

The organiser enters the text in the search box of the shift's on-site page. Before anybody is
added, a preview shows the lines that need her, and folds the others into a summary.
"""

from collections import Counter
from dataclasses import replace

from flask import Response, make_response, redirect, request

from services.activities.context import Context
from services.activities.on_site.day.operations.day_list import Day, Search, get_day, read_list
from services.activities.on_site.day.operations.pasted_list import (
    SKIP,
    AddPastedList,
    EntryDecision,
    PastedLine,
    PastedResult,
    add_pasted_list,
)
from services.activities.on_site.day.pages.day import MAX_SEARCH_LENGTH, day_url, render_day
from services.activities.on_site.day.pages.pasted_rows import build_row, cover_repeats, find_repeats
from shared.ids import id_from
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.parsing.identity_numbers import redact
from shared.people.lists import MAX_PEOPLE
from shared.web import allow, current

_CONSENT_LABELS = {
    "group": Bilingual("本人在群里接龙", "Signed up in the group"),
    "here": Bilingual("当面同意", "Agreed in person"),
    "phone": Bilingual("电话中同意", "Agreed by phone"),
    "list": Bilingual("本人在报名表上签字", "Signed on a list"),
}
_FINISHED = ("done", "repeated", "skipped")


def pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("pasted_list", __name__, url_prefix="/onsite/<string:shift_id>")

    @routes.post("/find")
    @allow("volunteer")
    def find_or_preview(shift_id: str) -> Response:
        """Search the list for a short text. Preview adding anything that it does not contain."""
        day = get_day(shift_id, current(), context=context)
        text = Form().value("text").strip()
        # A search goes into the URL, so a text with an ID number is never searched for.
        if "\n" not in text and len(text) <= MAX_SEARCH_LENGTH and redact(text) == text:
            found = read_list(day, Search(text), current(), context=context)
            if not (text and day.can_add_people) or found.groups:
                return make_response(redirect(day_url(shift_id, Search(text)), 303))
        return preview_list(day, _read_form(day), context)

    @routes.post("/enter")
    @allow("volunteer")
    def add_people(shift_id: str) -> Response:
        """Add the people, or with ``?preview`` only show them. Open questions are asked again."""
        day = get_day(shift_id, current(), context=context)
        form = Form()
        message = _read_form(day)
        if "preview" in request.args or _is_edited():
            return preview_list(day, message, context)
        if not form.attempt(lambda: add_pasted_list(message, context=context)):
            return render_day(shift_id, form, context)
        result: PastedResult = form.result
        progress = _describe_progress(result.lines)
        # The indexes of the lines that the preview refused, and for which nobody else was added.
        refused = {
            index
            for index, line in enumerate(result.lines)
            if str(index) in form.list("refused") and not line.outcome.person
        }
        choices = _choose_next(result.lines, refused)
        if any(choice.who != SKIP for choice in choices.values()):
            return preview_list(day, replace(message, choices=choices), context, progress=progress)
        zh = progress.zh
        en = progress.en
        if refused:
            zh = f"{zh}{len(refused)}人未能加入。"
            en = f"{en} Not added: {len(refused)}."
        return done(f"/onsite/{shift_id}", zh, en)

    return routes


def _describe_progress(lines: list[PastedLine]) -> Bilingual:
    """Say how many were added, and how many had a place and were only checked in."""
    outcomes = [line.outcome for line in lines if line.outcome.status == "done"]
    checked_in = sum(outcome.had_place for outcome in outcomes)
    added = len(outcomes) - checked_in
    zh = f"已加入{added}人。"
    en = f"People added: {added}."
    if checked_in:
        zh = f"{zh}已在名单中的{checked_in}人已签到。"
        en = f"{en} Already listed and now checked in: {checked_in}."
    return Bilingual(zh, en)


def _choose_next(lines: list[PastedLine], refused: set[int]) -> dict[int, EntryDecision]:
    """Skip the finished and refused lines from now on, so that another preview shows the rest.

    A finished line stays while a namesake's line is open, which would otherwise be taken for her.
    """
    open_indexes = {
        index
        for index, line in enumerate(lines)
        if index not in refused and line.outcome.status not in _FINISHED
    }
    open_names = {lines[index].entry.name for index in open_indexes}
    choices = {}
    for index, line in enumerate(lines):
        if index in open_indexes:
            choices[index] = line.choice
        elif line.outcome.person and line.entry.name in open_names:
            choices[index] = EntryDecision(line.outcome.person["_id"], line.role_id)
        else:
            choices[index] = EntryDecision(SKIP)
    return choices


def _digest(text: str) -> str:
    """Identify a text, whatever a browser does to its line ends."""
    return id_from("pasted list", *text.strip().splitlines())


def _is_edited() -> bool:
    """Return whether the text must be read afresh, because the answers may be about other lines."""
    previewed = request.form.get("text_digest")
    has_changed = previewed is not None and previewed != _digest(request.form.get("text", ""))
    return has_changed or request.args.get("preview") == "edited"


def _read_form(day: Day) -> AddPastedList:
    """Read the request.

    ``here`` also checks the people in, which is possible only in the phase "open". It earns them
    hours, so it is never assumed. ``word`` is the stored text of how they agreed to come.
    """
    form = request.form
    text = form.get("text") or form.get("people", "")  # "Start now" passes its list on
    is_edited = _is_edited()
    is_single = "\n" not in text.strip()
    is_open = day.phase == "open"
    if not is_single:
        usual = "group"
    elif is_open:
        usual = "here"
    else:
        usual = "phone"
    word = _CONSENT_LABELS.get(form.get("word", ""), _CONSENT_LABELS[usual])
    return AddPastedList(
        day.shift["shift_id"],
        text,
        current(),
        str(word),
        choices={
            index: EntryDecision(
                form.get(f"who.{index}", ""),
                form.get(f"role.{index}") or None,
                form.get(f"real.{index}", "").strip(),
                form.get(f"home.{index}", ""),
                covers_repeats=f"once.{index}" in form,
                offered=form.get(f"offered.{index}"),
            )
            for index in range(MAX_PEOPLE)
            if not is_edited
        },
        adults="adults" in form,
        here=is_open and "here" in form,
        over_places="over_places" in form,
        updates="updates" in form and not is_edited,
    )


def preview_list(
    day: Day, message: AddPastedList, context: Context, *, progress: Bilingual | None = None
) -> Response:
    """Show what adding would do.

    The trial assumes that new people without an age are adults, and that the places may be
    exceeded. The page's button states both, so the organiser confirms them by pressing it.
    ``progress`` says what this request has already done.
    """
    form = Form()
    trial = replace(message, dry_run=True, adults=True, over_places=True)
    if not form.attempt(lambda: add_pasted_list(trial, context=context)):
        return render_day(message.shift_id, form, context)
    result: PastedResult = form.result
    repeats = find_repeats(result.lines)
    repeat_counts = Counter(repeats.values())
    rows = [
        cover_repeats(build_row(index, line, context), repeat_counts[index])
        for index, line in enumerate(result.lines)
        if line.outcome.status != "skipped" and index not in repeats
    ]
    return show(
        "day/pasted_list.html",
        title=t("从接龙添加人员", "Add from a list")
        if len(result.lines) > 1
        else t("添加人员", "Add a person"),
        back=(f"/onsite/{message.shift_id}", t("现场", "On site")),
        today=day,
        message=message,
        result=result,
        text_digest=_digest(result.text),
        rows=rows,
        progress=progress,
        consent_labels=_CONSENT_LABELS,
    )
