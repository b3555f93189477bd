"""The help for each office page: the how-to of its main job, or else a reference section."""

import re
from typing import NamedTuple

from shared.office.guide.sources import CONTENTS, page_href, sections_of


class Topic(NamedTuple):
    page: str
    heading: str = ""
    """The English heading, or empty for the top of the page."""


TOPICS = {
    "/office": Topic(CONTENTS),
    "/office/search": Topic("search"),
    "/office/schedule": Topic("fill-a-shift"),
    "/office/schedule/sheet": Topic("schedule", "Duty sheet"),
    "/office/schedule/duties": Topic("plan-a-month-of-duty"),
    "/office/schedule/duties/*/import": Topic("import-a-rota"),
    "/office/schedule/duties/*/attendance": Topic("confirm-a-month"),
    "/office/schedule/duties/*/sign-in-sheet": Topic("confirm-a-month"),
    "/office/rosters": Topic("schedule", "Roster"),
    "/organise": Topic("publish-an-activity"),
    "/onsite": Topic("take-attendance"),
    "/activities/*/poster": Topic("share-a-poster"),
    "/organise/new": Topic("publish-an-activity"),
    "/organise/shifts": Topic("fill-a-shift"),
    "/organise/*": Topic("decide-applications"),
    "/organise/*/close": Topic("end-an-activity"),
    "/organise/*/edit": Topic("change-an-activity"),
    "/organise/now": Topic("start-now"),
    "/organise/to-close": Topic("end-an-activity"),
    "/organise/*/*": Topic("organisers"),
    "/organise/*/rota": Topic("plan-a-month-of-duty"),
    "/organise/unassigned": Topic("plans", "Link activities to the plan"),
    "/organise/bulletins": Topic("write-a-bulletin"),
    "/organise/bulletins/*": Topic("write-a-bulletin"),
    "/organise/held": Topic("add-a-back-entry"),
    "/organise/past": Topic("organisers", "Correct a mistake"),
    "/office/activities/import": Topic("lists", "Activities"),
    "/office/activities/kiosks": Topic("organisers", "Kiosks"),
    "/desk/places": Topic("plans", "Venues"),
    "/desk/venue-types": Topic("plans", "Venue types"),
    "/desk/places/import": Topic("moving", "Move in"),
    "/office/front": Topic("coordinators", "News"),
    "/office/people": Topic("add-a-volunteer"),
    "/office/people/*": Topic("directory"),
    "/office/people/*/background": Topic("directory", "Background"),
    "/office/people/*/note": Topic("directory", "Notes"),
    "/office/people/*/invitation": Topic("sign-in", "Invite someone from the list"),
    "/office/people/print-certificates": Topic("print-a-certificate"),
    "/office/people/enter": Topic("add-a-volunteer"),
    "/office/people/confirm-entries": Topic("directory", "Incomplete profiles"),
    "/office/people/adults": Topic("directory", "Incomplete profiles"),
    "/office/people/id-numbers": Topic("directory", "Incomplete profiles"),
    "/office/people/import": Topic("import-a-list"),
    "/office/people/import-qualifications": Topic("moving", "Move in"),
    "/office/people/import-hours": Topic("earlier-hours"),
    "/office/people/duplicates": Topic("duplicates"),
    "/office/people/claims": Topic("duplicates", "Claims"),
    "/office/teams": Topic("directory", "Teams"),
    "/office/teams/import": Topic("moving", "Move in"),
    "/office/records": Topic("coordinators", "Training, honours and evaluations"),
    "/office/records/commendations/new": Topic("coordinators", "Commend volunteers"),
    "/office/records/star-certificates": Topic("coordinators", "Star certificates"),
    "/office/records/import-trainings": Topic("moving", "Move in"),
    "/office/records/import-honours": Topic("moving", "Move in"),
    "/desk/committee": Topic("committee"),
    "/desk/committee/import": Topic("committee", "Import a list"),
    "/desk/committee/villages": Topic("committee", "Contact villages"),
    "/desk/committee-duties": Topic("committee", "Duties"),
    "/desk/committee-members": Topic("committee", "Members"),
    "/desk/committee-terms": Topic("committee", "Change of term"),
    "/desk/awards": Topic("awards"),
    "/desk/nominations": Topic("awards", "From nomination to certificate"),
    "/desk/award-objections": Topic("awards", "Objections"),
    "/hours/people": Topic("hours"),
    "/office/hours": Topic("review-hours"),
    "/office/hours/stars": Topic("hours", "What people decide"),
    "/office/back-entries": Topic("review-hours"),
    "/office/back-entries/batches": Topic("back-entries", "Approval"),
    "/office/corrections": Topic("review-hours"),
    "/office/approvals": Topic("review-hours"),
    "/office/transfers": Topic("hours", "What people decide"),
    "/office/findings": Topic("hours", "Anomalies"),
    "/office/hours/freezes": Topic("hours", "Frozen wallets"),
    "/office/hours/certificates": Topic("print-a-certificate"),
    "/office/hours/calendar": Topic("hours", "Working days"),
    "/office/objections": Topic("hours", "Public notice"),
    "/office/shop": Topic("hours", "Rewards"),
    "/office/rules": Topic("change-hour-rules"),
    "/office/rules/trials": Topic("hours", "Rule simulations"),
    "/office/reports": Topic("send-the-months-hours"),
    "/office/reports/export": Topic("hours", "Totals and export"),
    "/office/reports/templates": Topic("handover"),
    "/office/reports/handovers": Topic("handover", "Fill it"),
    "/desk/families": Topic("add-a-family"),
    "/desk/families/import": Topic("families", "Add or import families"),
    "/desk/families/export": Topic("families", "Export"),
    "/desk/visits": Topic("record-a-visit"),
    "/desk/visits/pending": Topic("families", "Hours for visits"),
    "/desk/pairings": Topic("families", "Pairings"),
    "/desk/screenings": Topic("families", "Pairings"),
    "/desk/visit-pauses": Topic("families", "Pauses"),
    "/desk/gifts": Topic("families", "Gifts and grants"),
    "/desk/rights": Topic("rights-desk"),
    "/desk/requests": Topic("rights-desk"),
    "/desk/incidents": Topic("rights-desk", "When an incident is reported"),
    "/desk/members": Topic("set-up-a-rights-desk"),
    "/desk/statistics": Topic("case-privacy", "Statistics"),
    "/desk/retention": Topic("case-privacy", "Retention"),
    "/desk/plan": Topic("plans", "Work plan"),
    "/desk/tasks": Topic("plans", "Work plan"),
    "/desk/monitored-indicators": Topic("plans", "Monitoring"),
    "/desk/projects": Topic("plans", "Projects"),
    "/desk/calls": Topic("plans", "Calls and proposals"),
    "/desk/applications": Topic("plans", "Calls and proposals"),
    "/desk/expenses": Topic("plans", "Projects"),
    "/office/overview": Topic("overview"),
    "/desk/report": Topic("write-the-work-report"),
    "/desk/reported": Topic("figures", "Entering values"),
    "/desk/indicators": Topic("figures", "Indicators"),
    "/desk/figures": Topic("figures", "Definitions"),
    "/desk/office-notices": Topic("send-a-notice"),
    "/desk/returns": Topic("answer-a-notice"),
    "/desk/registers/custom": Topic("custom-registers"),
    "/desk/registers": Topic("work-report", "Registers"),
    "/desk/archives": Topic("archives"),
    "/office/settings": Topic("name-your-site"),
    "/office/settings/all": Topic("settings"),
    "/office/settings/local": Topic("settings", "Local settings"),
    "/office/settings/sending": Topic("set-up-sms"),
    "/office/settings/webhooks": Topic("settings", "Webhooks"),
    "/office/settings/looks": Topic("settings", "Style guide"),
    "/office/organisations": Topic("add-organisations"),
    "/office/organisations/holds": Topic("case-privacy", "When an organisation is reorganised"),
    "/office/organisations/import": Topic("moving", "Move in"),
    "/office/grants": Topic("assign-a-role"),
    "/office/grants/hand-over": Topic("hand-over-your-work"),
    "/office/grants/invitations": Topic("invite-a-colleague"),
    "/office/grants/sole-decisions": Topic("settings", "An office of one"),
    "/office/settings/keys": Topic("settings", "API keys"),
    "/office/settings/first-day": Topic("get-started"),
    "/office/health": Topic("check-the-system"),
    "/office/transfers/successions": Topic("figures", "Merging villages"),
    "/office/move-in": Topic("import-a-list"),
    "/office/move-out": Topic("moving", "Move out"),
}
"""Topics by URL path, where ``*`` is any one segment. Each but "/office" covers those below it."""


def help_href(path: str, root: str, language: str) -> str | None:
    """Return the address of the section about the office page at ``path``, if there is one."""
    matches = [href for href in TOPICS if _covers(href, path)]
    if not matches:
        return None
    # The longest address wins, and a named segment wins over a wildcard.
    topic = TOPICS[max(matches, key=lambda href: [part != "*" for part in href.split("/")])]
    # A topic names the English heading. The translated one is found at the same position.
    twins = zip(sections_of(topic.page, "en"), sections_of(topic.page, language), strict=False)
    anchor = next((own.anchor for english, own in twins if english.heading == topic.heading), "")
    return page_href(topic.page, root, anchor)


def _covers(href: str, path: str) -> bool:
    below = "" if href == "/office" else "(/.*)?"
    return re.fullmatch(href.replace("*", "[^/]+") + below, path) is not None
