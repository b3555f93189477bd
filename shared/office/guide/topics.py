"""The section of the guide that explains each office page."""

from typing import NamedTuple

from shared.office.guide.sources import page_href, sections_of


class Topic(NamedTuple):
    page: str
    heading: str = ""
    """The English heading, or empty for the top of the page."""


TOPICS = {
    "/office": Topic("today"),
    "/office/search": Topic("search"),
    "/office/schedule": Topic("schedule"),
    "/office/schedule/sheet": Topic("schedule", "Duty sheet"),
    "/office/rosters": Topic("schedule", "Roster"),
    "/organise": Topic("organisers"),
    "/organise/new": Topic("organisers", "Publish"),
    "/organise/to-close": Topic("organisers", "Close the activity"),
    "/organise/past": Topic("organisers", "Correct a mistake"),
    "/office/activities/import": Topic("lists", "Activities"),
    "/desk/places": Topic("coordinators", "Plans, projects and venues"),
    "/office/front": Topic("coordinators", "Getting started, for administrators"),
    "/office/people": Topic("directory"),
    "/office/people/import": Topic("lists", "Volunteers"),
    "/office/people/import-qualifications": Topic("moving", "Move in"),
    "/office/people/import-hours": Topic("earlier-hours"),
    "/office/people/duplicates": Topic("duplicates"),
    "/office/teams": Topic("coordinators", "People"),
    "/office/records": Topic("coordinators", "People"),
    "/office/records/trainings": Topic("organisers", "Courses"),
    "/desk/awards": Topic("awards"),
    "/desk/nominations": Topic("awards", "From nomination to certificate"),
    "/desk/award-objections": Topic("awards", "Objections"),
    "/hours/people": Topic("hours"),
    "/office/hours": Topic("today", "Hours to review"),
    "/office/back-entries": Topic("hours", "What people decide"),
    "/office/corrections": Topic("hours", "What people decide"),
    "/office/approvals": Topic("hours", "What people decide"),
    "/office/transfers": Topic("hours", "What people decide"),
    "/office/findings": Topic("hours", "Anomalies"),
    "/office/hours/freezes": Topic("hours", "Time credits"),
    "/office/hours/certificates": Topic("hours", "Certificates"),
    "/office/hours/calendar": Topic("hours", "Public notice"),
    "/office/objections": Topic("hours", "Public notice"),
    "/office/shop": Topic("hours", "Time credits"),
    "/office/rules": Topic("hours", "Rules"),
    "/office/reports": Topic("figures", "Definitions"),
    "/office/reports/export": Topic("coordinators", "Rosters and reports"),
    "/desk/families": Topic("families"),
    "/desk/visits": Topic("families", "Hours for visits"),
    "/desk/visits/due": Topic("families", "The director's phone"),
    "/desk/pairings": Topic("families", "Pairings"),
    "/desk/screenings": Topic("families", "Pairings"),
    "/desk/visit-pauses": Topic("families", "Pauses"),
    "/desk/gifts": Topic("families", "Gifts and grants"),
    "/desk/rights": Topic("help-requests"),
    "/desk/requests": Topic("help-requests", "Handle a request"),
    "/desk/incidents": Topic("help-requests", "Incidents"),
    "/desk/members": Topic("help-requests", "Set up a desk"),
    "/desk/statistics": Topic("case-privacy", "Statistics"),
    "/desk/retention": Topic("case-privacy", "Retention"),
    "/desk/plan": Topic("coordinators", "Plans, projects and venues"),
    "/desk/tasks": Topic("coordinators", "Plans, projects and venues"),
    "/desk/projects": Topic("coordinators", "Plans, projects and venues"),
    "/desk/calls": Topic("coordinators", "Plans, projects and venues"),
    "/desk/applications": Topic("coordinators", "Plans, projects and venues"),
    "/desk/expenses": Topic("coordinators", "Plans, projects and venues"),
    "/office/overview": Topic("overview"),
    "/desk/report": Topic("work-report"),
    "/desk/reported": Topic("figures", "Definitions"),
    "/desk/figures": Topic("figures", "Definitions"),
    "/desk/registers": Topic("coordinators", "Rosters and reports"),
    "/desk/archives": Topic("archives"),
    "/office/settings": Topic("coordinators", "Getting started, for administrators"),
    "/office/organisations": Topic("coordinators", "Getting started, for administrators"),
    "/office/grants": Topic("coordinators", "Getting started, for administrators"),
    "/office/health": Topic("coordinators", "Getting started, for administrators"),
    "/office/transfers/successions": Topic("figures", "Merging villages"),
    "/office/move-in": Topic("moving", "Move in"),
    "/office/move-out": Topic("moving", "Move out"),
}
"""Topics by address. Each also covers the addresses below it, except that of Today."""


def help_href(path: str, root: str, language: str) -> str | None:
    """Return the address of the section about the office page at ``path``, if there is one."""
    above = [href for href in TOPICS if href != "/office" and path.startswith(f"{href}/")]
    topic = TOPICS.get(path) or TOPICS.get(max(above, key=len, default=""))
    if topic is None:
        return None
    twins = zip(sections_of(topic.page, "en"), sections_of(topic.page, language), strict=False)
    anchor = next((own.anchor for english, own in twins if english.heading == topic.heading), "")
    return page_href(topic.page, root, anchor)
