"""Request every readable route and page, with ids from the data and a user who may see it."""

import re
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any
from urllib.parse import urlencode

from tests.browser.routes import list_page_routes
from tests.releases.in_process import InProcess
from tests.releases.installation import ROLES, Reply
from tests.support.moving import IMPORTS
from tests.support.response_checks import ResponseChecker

Plain = dict[str, Any]
Fault = Callable[[Reply], str | None]
_PART = re.compile(r"<(?:[^<>]*:)?(\w+)>|{(\w+)}")
_TRIED = 3

# The collection behind each URL parameter, by its name or by the preceding path segment.
_RECORDS = {
    "organisation_id": "volunteers.organisations",
    "import_id": "volunteers.hour_imports",
    "team_id": "volunteers.teams",
    "api_key_id": "volunteers.api_keys",
    "volunteer_id": "volunteers.people",
    "activity_id": "activities.activities",
    "shift_id": "activities.sign_ups",
    "sign_up_id": "activities.sign_ups",
    "photo_id": "activities.photos",
    "number": "hours.certificates",
    "claim_id": "volunteers.claims",
    "print_id": "hours.certificate_prints",
    "template_id": "hours.handover_templates",
    "handover_id": "hours.handovers",
    "key_id": "hours.signing_keys",
    "journal_id": "hours.journals",
    "day": "hours.approvals",
    "attendance_id": "hours.journals",
    "finding_id": "hours.findings",
    "trial_id": "hours.trials",
    "bulletin_id": "activities.bulletins",
    "news_id": "activities.news",
    "picture_id": "activities.pictures",
    **{
        kind: f"registers.{kind}"
        for kind in ("tasks", "projects", "places", "reported", "expenses")
    },
    **{kind: f"registers.{kind}" for kind in ("calls", "applications", "indicators")},
    **{name: f"registers.{name}" for name in ("families", "pairings", "visits", "gifts")},
    **{f"committee-{n}": f"registers.committee_{n}" for n in ("terms", "members", "duties")},
    "venue-types": "registers.venue_types",
    "monitored-indicators": "registers.monitored_indicators",
    "office-notices": "registers.office_notices",
    "returns": "registers.returns",
    "screenings": "registers.screenings",
    "incidents": "registers.incidents",
    "visit-pauses": "registers.visit_pauses",
    **dict.fromkeys(("awards", "award_id"), "registers.awards"),
    **dict.fromkeys(("nominations", "nomination_id"), "registers.nominations"),
    "award-objections": "registers.award_objections",
    "items": "registers.tasks",
    "draft_id": "registers.plan_drafts",
    **dict.fromkeys(("requests", "help-requests"), "registers.help_requests"),
    **dict.fromkeys(("members", "desk-members"), "registers.desk_members"),
    "endpoint_id": "notifications.webhook_endpoints",
    "message_id": "notifications.messages",
    "back-entries": "hours.back_entries",
    "corrections": "hours.corrections",
    "findings": "hours.findings",
    "lines": "hours.journals",
    "objections": "hours.objections",
    "offers": "hours.offers",
    **dict.fromkeys(("honours", "commendation_id"), "hours.honours"),
    "trainings": "hours.trainings",
    "evaluations": "hours.evaluations",
    "freezes": "hours.freezes",
    "successions": "hours.custody",
    "reservations": "hours.reservations",
    "rows": "hours.rules",
    "stars": "hours.star_applications",
    "transfers": "hours.custody",
    "trials": "hours.trials",
}
# The crawled service's own collections, by a path's first parameter.
_OWN_RECORDS = {"job_id": "imports", "archive_id": "archives", "batch_id": "back_entry_batches"}
# Values of URL and query parameters that come from no record.
_WORDS = {"name": "places", "kind": "xlsx", "way": "in", "year": "2027", "token": "0" * 12}
_WORDS |= {"report_photo_id": "0" * 24, "sequence": "1", "attachment_id": "0" * 24}
_WORDS |= {"guide_page": "volunteers", "file_code": "0" * 16, "drawing": "green", "ticket": "0"}
_QUERIES = {
    "organisation_id": "{organisation_id}",
    "volunteer_id": "{volunteer_id}",
    "volunteer_ids": "{volunteer_id}",
    "from": "2026-12-01",
    "to": "2027-11-30",
    "year": "2027",
    "c": "ABCD",
    "first": "2026-01-01",
    "last": "2026-12-31",
    "what": "presence",
    "day": "2027-01-06",
    "word": "1",
}
# The schedule covers at most 42 days.
_SHORT_PERIODS = {"/api/v1/schedule": "?from=2026-12-01T00:00:00Z&to=2027-01-11T00:00:00Z"}
_MONTH = len("2027-01")
_GATHERED = ("overview", "hits", "tasks", "first-day", "sole-decisions", "outstanding", "units")
# No release has a preview that is still open.
_OF_PREVIEWS = re.compile(r"job_id[>}]/(review|mapping)")
# Routes that need more than an id.
_SECRET = {
    "/MP_verify_<string:file_code>.txt",  # no release has WeChat yet
    "/messages/wechat/events",  # needs WeChat's signature
    "/api/v1/activities/{activity_id}/emergency-contacts",  # no role grants access
    "/my/shifts/calendar.ics",
    "/c/join/<string:ticket>",  # needs a ticket from a valid code
    "/activities/parts/in-view",  # needs that, or an activity's id
    "/api/v1/hours/me/year/card.jpg",  # only for someone with hours in the current year
    "/hours/year/card.jpg",
    "/api/v1/stars/certificates.pdf",  # needs volunteers who hold a star
    "/office/records/star-certificates.pdf",
    "/certificates/<string:number>",
    "/desk/figures",
    "/office/back-entries/photos/<string:photo_id>",  # only for its uploader, for a day
    *(f"/parts/gathered/{topic}" for topic in _GATHERED),  # only nginx asks
    "/api/v1/reports/{year}/photos/{report_photo_id}",  # no release has report photos yet
    "/desk/report/<string:year>/photos/<string:report_photo_id>",
    *(  # no release has case attachments yet
        f"/api/v1/{cases}/{{key}}/attachments/{{attachment_id}}"
        for cases in ("award-objections", "help-requests", "incidents", "nominations")
    ),
    *(
        f"/desk/{cases}/<string:key>/attachments/<string:attachment_id>"
        for cases in ("award-objections", "requests", "incidents", "nominations")
    ),
    "/api/v1/office-notices/{key}/attachments/{attachment_id}",  # nor those of notices and returns
    "/api/v1/returns/{key}/attachments/{attachment_id}",
    "/api/v1/figures/cases",  # a running year is for the desk alone
}


class Crawler:
    """Crawls one service, and yields a line for each fault."""

    def __init__(self, old: InProcess, service: str) -> None:
        self._old = old
        self._service = service

    def routes(self) -> Iterator[str]:
        """Check responses against the OpenAPI document; each route must work for some user."""
        document = self._old.get(f"/api/{self._service}/openapi.json").json()
        answers = ResponseChecker(document)
        for path, item in document["paths"].items():
            if operation := item.get("get"):
                query = _SHORT_PERIODS.get(path) or self._query(operation.get("parameters", ()))
                yield from self._looked_at(path, query, partial(_fault, answers, operation))

    def pages(self) -> Iterator[str]:
        for route in list_page_routes(self._old.apps[self._service], self._service):
            yield from self._looked_at(route["rule"], "", lambda _: None)

    def _looked_at(self, path: str, query: str, fault: Fault) -> Iterator[str]:
        addresses, seen = [url + query for url in self._filled(path)], set()
        for address in addresses:
            for role in ROLES:
                answer = self._old.get(address, role)
                seen.add(answer.status_code)
                if answer.status_code >= 500:
                    yield f"{role} {address}: {answer.status_code}"
                elif wrong := fault(answer):
                    yield f"{role} {address}: {wrong}"
                if answer.ok:
                    break
        is_exempt = path in _SECRET or _OF_PREVIEWS.search(path)
        if addresses and min(seen) >= 400 and not is_exempt:
            yield f"{path}: nobody sees any of {addresses} but {seen}"

    def _filled(self, path: str) -> list[str]:
        """Return the path filled in for a few records, or nothing if there are none."""
        names = [match[1] or match[2] for match in _PART.finditer(path)]
        if not names:
            return [path]
        records = self._records(path, names)
        return sorted({_PART.sub(partial(_value, record), path) for record in records})

    def _records(self, path: str, names: list[str]) -> list[Plain]:
        """Return one of the volunteer's own records, and the newest."""
        if names[0] == "duty_id":
            return self._duty_records(names)
        if names[0] == "custom_register_id":
            return self._custom_register_records(names)
        if names[0] in _OWN_RECORDS:
            known = [f"{self._service}.{_OWN_RECORDS[names[0]]}"]
        elif "/stars/applications/" in path:
            known = [_RECORDS["stars"]]
        else:
            before = path[: _PART.search(path).start()].strip("/").split("/")[-1]
            known = [
                _RECORDS[candidate]
                for candidate in (*reversed(names), before)
                if candidate in _RECORDS
            ]
        if not known:
            return [{}]
        service, _, name = known[0].partition(".")
        rows = self._old.databases.of(service)[name]
        query: Plain = {"kind": {"$ne": "page"}}
        if "/successions/" in path:
            query["kind"] = "succession"
        if names[0] == "job_id" and (
            kind := re.search("|".join(["hours", "families", "committee", *IMPORTS]), path)
        ):
            query["name"] = kind[0]
        if names[0] == "commendation_id":
            query["commendation_id"] = {"$ne": None}
        if path.endswith("/proof"):
            query["proof"] = {"$ne": None}
        own = rows.find(query | {"volunteer_id": self._old.volunteer_id}).limit(1)
        return [*own, *rows.find(query, sort=[("_id", -1)]).limit(_TRIED)]

    def _duty_records(self, names: list[str]) -> list[Plain]:
        """Return the duties with their last month, or their people if the path names one."""
        database = self._old.databases.activities
        if "volunteer_id" in names:
            return list(database["duty_entries"].find({"kind": "member"}).limit(_TRIED))
        duties = database["duties"].find().limit(_TRIED)
        if "closure_id" in names:
            return [
                {"duty_id": duty["_id"], "closure_id": closure["closure_id"]}
                for duty in duties
                for closure in duty.get("closures", ())
            ]
        return [{"duty_id": duty["_id"], "month": max(duty["months"])} for duty in duties]

    def _custom_register_records(self, names: list[str]) -> list[Plain]:
        """Return the rows or imports of custom registers, each with its register."""
        if "attachment_id" in names:
            return []  # no release has a file in a row
        if "job_id" in names:
            jobs = self._old.databases.registers["imports"].find({"name": {"$regex": "^register-"}})
            return [
                {"custom_register_id": job["name"].removeprefix("register-"), "job_id": job["_id"]}
                for job in jobs.limit(_TRIED)
            ]
        rows = self._old.databases.registers["custom_rows"].find().limit(_TRIED)
        return [
            {"custom_register_id": row["register_id"], "custom_row_id": row["_id"]} for row in rows
        ]

    def _query(self, parameters: Iterable[Plain]) -> str:
        """Return the required query parameters."""
        known = {
            "organisation_id": self._old.databases.hours["honours"].find_one()["organisation_id"],
            "volunteer_id": self._old.volunteer_id,
        }
        values = {}
        for parameter in parameters:
            if parameter.get("required") and parameter["in"] == "query":
                value = _QUERIES[parameter["name"]].format(**known)
                values[parameter["name"]] = (
                    value[:_MONTH] if "pattern" in parameter["schema"] else value
                )
        return f"?{urlencode(values)}" if values else ""


def _fault(answers: ResponseChecker, operation: Plain, answer: Reply) -> str | None:
    return answers.fault(operation, answer.status_code, answer.content_type, answer.content)


def _value(record: Plain, part: re.Match[str]) -> str:
    name = part[1] or part[2]
    if name == "number" and "/photos/" in part.string:
        return "1"
    if "/freezes/" in part.string:
        name = "volunteer_id"
    return _WORDS.get(name) or str(record[name] if name in record else record["_id"])
