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
    "/office/schedule": Topic("schedule", "Day, week and month"),
    "/office/schedule/sheet": Topic("schedule", "Duty sheet"),
    "/office/schedule/duties": Topic("duties"),
    "/office/rosters": Topic("schedule", "Roster"),
    "/organise": Topic("organisers"),
    "/organise/new": Topic("organisers", "Publish"),
    "/organise/to-close": Topic("organisers", "Close the activity"),
    "/organise/past": Topic("organisers", "Correct a mistake"),
    "/office/activities/import": Topic("lists", "Activities"),
    "/office/activities/kiosks": Topic("organisers", "Kiosks"),
    "/desk/places": Topic("plans", "Venues"),
    "/desk/places/import": Topic("moving", "Move in"),
    "/office/front": Topic("coordinators", "News"),
    "/office/people": Topic("directory"),
    "/office/people/confirm-entries": Topic("directory", "Incomplete profiles"),
    "/office/people/adults": Topic("directory", "Incomplete profiles"),
    "/office/people/id-numbers": Topic("directory", "Incomplete profiles"),
    "/office/people/import": Topic("lists", "Volunteers"),
    "/office/people/import-qualifications": Topic("moving", "Move in"),
    "/office/people/import-hours": Topic("earlier-hours"),
    "/office/people/duplicates": Topic("duplicates"),
    "/office/people/claims": Topic("duplicates", "Claims"),
    "/office/teams": Topic("directory", "Teams"),
    "/office/teams/import": Topic("moving", "Move in"),
    "/office/records": Topic("coordinators", "Training, honours and evaluations"),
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
    "/office/hours": Topic("today", "Hours to review"),
    "/office/hours/stars": Topic("hours", "What people decide"),
    "/office/back-entries": Topic("hours", "What people decide"),
    "/office/corrections": Topic("hours", "What people decide"),
    "/office/approvals": Topic("hours", "What people decide"),
    "/office/transfers": Topic("hours", "What people decide"),
    "/office/findings": Topic("hours", "Anomalies"),
    "/office/hours/freezes": Topic("hours", "Frozen wallets"),
    "/office/hours/certificates": Topic("hours", "Certificates"),
    "/office/hours/calendar": Topic("hours", "Working days"),
    "/office/objections": Topic("hours", "Public notice"),
    "/office/shop": Topic("hours", "Rewards"),
    "/office/rules": Topic("hours", "Rules"),
    "/office/rules/trials": Topic("hours", "Rule simulations"),
    "/office/reports": Topic("hours", "Totals and export"),
    "/desk/families": Topic("families"),
    "/desk/families/import": Topic("families", "Add or import families"),
    "/desk/families/export": Topic("families", "Export"),
    "/desk/visits": Topic("families", "The director's phone"),
    "/desk/visits/pending": Topic("families", "Hours for visits"),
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
    "/desk/plan": Topic("plans", "Work plan"),
    "/desk/tasks": Topic("plans", "Work plan"),
    "/desk/projects": Topic("plans", "Projects"),
    "/desk/calls": Topic("plans", "Calls and proposals"),
    "/desk/applications": Topic("plans", "Calls and proposals"),
    "/desk/expenses": Topic("plans", "Projects"),
    "/office/overview": Topic("overview"),
    "/desk/report": Topic("work-report"),
    "/desk/reported": Topic("figures", "Entering values"),
    "/desk/indicators": Topic("figures", "Indicators"),
    "/desk/figures": Topic("figures", "Definitions"),
    "/desk/office-notices": Topic("returns"),
    "/desk/returns": Topic("returns", "Answer"),
    "/desk/registers": Topic("work-report", "Registers"),
    "/desk/archives": Topic("archives"),
    "/office/settings": Topic("settings", "Site settings"),
    "/office/settings/all": Topic("settings"),
    "/office/settings/sending": Topic("settings", "Email, SMS and WeCom"),
    "/office/settings/webhooks": Topic("settings", "Webhooks"),
    "/office/settings/looks": Topic("settings", "Style guide"),
    "/office/organisations": Topic("settings", "Organisations"),
    "/office/organisations/import": Topic("moving", "Move in"),
    "/office/grants": Topic("settings", "Roles and permissions"),
    "/office/grants/invitations": Topic("settings", "Invite colleagues"),
    "/office/grants/sole-decisions": Topic("settings", "An office of one"),
    "/office/settings/keys": Topic("settings", "API keys"),
    "/office/settings/first-day": Topic("settings", "Getting started"),
    "/office/health": Topic("settings", "System status"),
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
