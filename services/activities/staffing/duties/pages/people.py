"""The pages that add a duty's people, and set one's availability and leave."""

from typing import NamedTuple, cast
from urllib.parse import urlencode

from flask import Response, request

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.staffing.duties import schemas
from services.activities.staffing.duties.domain.filling import MAX_PEOPLE
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.operations import members
from services.activities.staffing.duties.operations.months import get_editable
from services.activities.staffing.duties.pages import labels
from shared.office.listed_people import invitation_url
from shared.office.notes import load_notes, note_of
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.notices import NextStep
from shared.pages.words import short_date
from shared.people.directory import Directory
from shared.people.lists import split_people
from shared.people.similar_names import SimilarNames
from shared.refusal import Invalid
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Input, PastedText, YesNo

_PREFIX = f"{labels.PREFIX}/<string:duty_id>/people"


class NobodyChosen(Invalid):
    zh = "请填写姓名，或选择服务队。"
    en = "Enter names, or choose a team."


class NameRepeated(Invalid):
    zh = "名单上不止一个“{name}”。重复的请删去；是同名的另一人，请写上她的手机号或志愿者编号。"
    en = (
        "The list has “{name}” more than once. Remove the repeat or, for another woman of that "
        "name, add her phone or volunteer number."
    )


class PeopleForm(Input):
    names = PastedText(min=0, max=10_000, load_default="")
    team_id = Id(load_default=None)
    everyone = YesNo(load_default=False)


class MissingAccount(NamedTuple):
    """The note on a member who cannot sign in. Only her coordinator has an ``invitation_url``."""

    label: str
    invitation_url: str


def find_missing_account(person: VolunteerReplica, back_url: str) -> MissingAccount | None:
    """Return the note for a list of people, unless the person has an account."""
    if not person.get("unclaimed") or person["status"] != "active":
        return None
    can_invite = current().reaches("coordinator", person["organisation_path"])
    url = invitation_url(person["_id"], back_url) if can_invite else ""
    return MissingAccount(t("未开通账号", "No account"), url)


def adding_pages(context: Context) -> Pages:
    routes = Pages("duty_people", __name__, url_prefix=_PREFIX)

    @routes.route("", methods=["GET", "POST"])
    @allow("organiser")
    def add_people(duty_id: str) -> Response:
        caller = current()
        form = Form()
        url = _month_url(duty_id, context)
        duty = get_editable(duty_id, caller, context)
        paths = caller.paths("organiser")

        def submit() -> int:
            body = form.load(PeopleForm())
            if not any(body.values()):
                raise NobodyChosen(field="names")
            ids = _identify(body.pop("names"), context)
            message = members.AddMembers(duty_id, caller, ids, **body)
            return members.add_members(message, context=context)

        if form.sent and form.attempt(submit):
            return done(url, f"已添加{form.result}人。", f"People added: {form.result}.")
        teams = context.store.replicas.teams_within(paths, None)
        everyone = len(members.list_everyone(duty, caller, context))
        return show(
            "duties/people.html",
            title=t("添加值班人员", "Add people to the duty"),
            status=form.status,
            back=(url, duty["title"]),
            form=form,
            teams=context.store.replicas.team_choices(teams),
            everyone=everyone if everyone <= MAX_PEOPLE else 0,
        )

    return routes


def person_pages(context: Context) -> Pages:
    routes = Pages("duty_person", __name__, url_prefix=_PREFIX)
    routes.add_app_template_global(find_missing_account)  # for the month's list of people
    routes.add_app_template_global(load_notes)
    routes.add_app_template_global(note_of)

    @routes.route("/<string:volunteer_id>", methods=["GET", "POST"])
    @allow("organiser")
    def edit_person(duty_id: str, volunteer_id: str) -> Response:
        lock_for_edit(f"{duty_id}/{volunteer_id}")
        caller = current()
        url = _month_url(duty_id, context)
        month = members.load_members(duty_id, caller, context)
        form = EditForm(members.require_member(month, volunteer_id), "member")
        leave = Form({"first_day": request.args.get("day", "")}, "leave")

        def save() -> None:
            fields = cast(Entry, form.load(schemas.DutyMemberInput()))
            members.change_member(duty_id, volunteer_id, fields, caller, context=context)

        def record_leave() -> Entry:
            body = leave.load(schemas.DutyLeavePeriod())
            period = (body["first_day"], body["last_day"] or body["first_day"])
            return members.record_leave(duty_id, volunteer_id, period, caller, context=context)

        if form.sent and form.attempt(save):
            return done(url, "已保存。", "Saved.")
        if leave.sent and leave.attempt(record_leave):
            return _lead_to_cover(leave.result, url, context)
        return show(
            "duties/person.html",
            title=month.people[volunteer_id]["name"],
            status=max(form.status, leave.status),
            back=(url, month.duty["title"]),
            form=form,
            leave=leave,
            volunteer_id=volunteer_id,
            missing_account=find_missing_account(month.people[volunteer_id], url),
            query=url[url.index("?") :],
            weekdays=labels.weekday_options(),
            periods=[
                (entry["_id"], labels.describe_days(entry, context.today))
                for entry in month.entries_of("leave", volunteer_id)
            ],
        )

    @routes.post("/<string:volunteer_id>/remove")
    @allow("organiser")
    def remove_person(duty_id: str, volunteer_id: str) -> Response:
        url = _month_url(duty_id, context)
        members.remove_member(duty_id, volunteer_id, current(), context=context)
        return done(
            url,
            "已将她移出值班人员。已确认的班次仍由她值班。",
            "She is removed from the duty's people, but keeps her confirmed shifts.",
        )

    @routes.post("/<string:volunteer_id>/cancel-leave")
    @allow("organiser")
    def cancel_leave(duty_id: str, volunteer_id: str) -> Response:
        url = _month_url(duty_id, context)
        leave_id = request.form.get("leave_id", "")
        returned = members.cancel_leave(duty_id, leave_id, current(), context=context)
        zh = "已销假。"
        en = "The leave has been cancelled."
        if returned.drafted:
            zh += f"因请假取消的{returned.drafted}个班次已重新排给她，请点“确认并通知”。"
            en += f" Shifts drafted for her again: {returned.drafted}. Confirm them to notify her."
        if returned.covered:
            zh += f"有{returned.covered}个班次已由别人顶班，不再排给她。"
            en += f" Shifts that someone else covers and keeps: {returned.covered}."
        return done(url, zh, en)

    return routes


def _lead_to_cover(leave: Entry, month_url: str, context: Context) -> Response:
    """Offer to find a replacement for the first shift that the leave vacates, if any."""
    cells = members.list_vacated(leave, current(), context=context)
    if not cells:
        return done(
            month_url,
            "已登记请假。请假期间没有需要取消的班。",
            "Leave recorded. She has no shift to cancel in that time.",
        )
    first = cells[0]
    day = short_date(first.day, context.today)
    zh = f"已登记请假，她{day}的班还未取消。请选人顶班，再点“确认并通知”；无人顶班也请确认。"
    en = (
        f"Leave recorded, but her shift on {day} is not cancelled yet. Choose a replacement if "
        "there is one, then Confirm and notify."
    )
    if later := cells[1:]:
        last_day = short_date(later[-1].day, context.today)
        zh += f"到{last_day}还有{len(later)}个班。"
        en += f" Further shifts until {last_day}: {len(later)}."
    if cells[-1].day.replace(day=1) != first.day.replace(day=1):
        zh += "每个月须分别确认。"
        en += " Confirm each month separately."
    editor = urlencode({"cell": first.id, "person": leave["volunteer_id"], "mode": "replace"})
    url = labels.month_url(leave["duty_id"], first.day)
    cover = NextStep(f"{url}&{editor}#editor", "选人顶班", "Choose a replacement")
    return done(url, zh, en, next_step=cover)


def _month_url(duty_id: str, context: Context) -> str:
    return labels.month_url(duty_id, labels.chosen_month(context))


def _identify(names: str, context: Context) -> list[str]:
    """Return the ids of the listed people. Raises NameRepeated and as ``Directory.require``."""
    if not names.strip():
        return []
    directory = Directory(context.store.people.rows, current().paths("organiser"), context.today)
    pasted = split_people(names, limit=MAX_PEOPLE, field_name="names")
    search = SimilarNames(directory)
    ids: list[str] = []
    for line in pasted.lines:
        person = search.require(line, "names")
        if person["_id"] in ids:
            raise NameRepeated(field="names", name=person["name"])
        ids.append(person["_id"])
    return ids
