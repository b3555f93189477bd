"""The manual's screenshots, each taken from the example in both languages."""

from typing import NamedTuple


class Shot(NamedTuple):
    """A screenshot. ``path`` has ``{id}`` placeholders; a visitor's ``role`` is empty."""

    name: str
    role: str
    path: str
    outline: str = ""
    """The selector of the element in ``main`` to scroll to and outline."""
    follow: tuple[str, ...] = ()
    """The selectors of links that lead from ``path`` to the page to show."""

    @property
    def is_phone(self) -> bool:
        return self.role in ("", "volunteer") or self.path.startswith("/onsite/")


_MAIN_ACTION = ".page-actions > .btn-primary"
_SUBMIT = "button.btn-primary"


def _link(part: str) -> str:
    return f"a[href*='{part}']"


def _record(prefix: str) -> str:
    return f":is(td, th, .items) a[href^='{prefix}/']"


HOW_TOS = (
    Shot("register", "", "/register"),
    Shot("open-your-account", "", "/sign-in", _SUBMIT),
    Shot("join-an-activity", "volunteer", "/activities/{coming}", ".btn-primary"),
    Shot(
        "cancel-a-sign-up",
        "volunteer",
        "/my/shifts",
        "summary",
        (_link("/my/shifts/") + ":not([href*=calendar]) >> nth=-1",),
    ),
    Shot("check-in", "volunteer", "/c", "input[inputmode]"),
    Shot("see-your-hours", "volunteer", "/hours"),
    Shot(
        "request-a-correction",
        "volunteer",
        "/hours",
        _link("/corrections/new"),
        (_record("/hours"),),
    ),
    Shot("get-a-certificate", "volunteer", "/my/certificates/new", ".action-bar .btn-primary"),
    Shot("time-a-visit", "volunteer", "/pairings", _SUBMIT),
    Shot("report-an-incident", "volunteer", "/desk/incidents/new", "textarea"),
    Shot("publish-an-activity", "organiser", "/organise?all=1", _MAIN_ACTION),
    Shot("share-a-poster", "organiser", "/organise/{coming}", _link("/poster")),
    Shot(
        "write-a-bulletin",
        "coordinator",
        "/organise/past?all=1",
        "form[action='/organise/bulletins'] button",
        (".activity-name a",),
    ),
    Shot("start-now", "organiser", "/organise/now", "textarea"),
    Shot("decide-applications", "coordinator", "/organise/{selective}?tab=people", "td button"),
    Shot("fill-a-shift", "coordinator", "/office/schedule?shift={short_shift}"),
    Shot(
        "plan-a-month-of-duty",
        "coordinator",
        "/office/schedule/duties/{duty}?month={month}",
        _SUBMIT,
    ),
    Shot(
        "import-a-rota",
        "coordinator",
        "/office/schedule/duties/{duty}/import?month={month}",
        "textarea[name=text]",
    ),
    Shot("change-an-activity", "organiser", "/organise/{coming}", _link("/edit")),
    Shot("take-attendance", "organiser", "/onsite/{shift}"),
    Shot("end-an-activity", "organiser", "/onsite/{shift}", _SUBMIT, (_link("/close"),)),
    Shot(
        "confirm-a-month",
        "coordinator",
        "/office/schedule/duties/{duty}/attendance?month={past_month}",
    ),
    Shot("add-a-back-entry", "organiser", "/organise/held", "textarea[name=people]"),
    Shot("add-a-volunteer", "coordinator", "/office/people", _MAIN_ACTION),
    Shot("import-a-list", "coordinator", "/office/people/import", _SUBMIT),
    Shot("review-hours", "coordinator", "/office/hours"),
    Shot("send-the-months-hours", "coordinator", "/office/reports", _MAIN_ACTION),
    Shot("print-a-certificate", "coordinator", "/office/people/{volunteer}", _link("print")),
    Shot(
        "reset-a-password",
        "coordinator",
        "/office/people/{volunteer}?tab=account",
        "summary:text-matches('开具登录码|Issue a sign-in code')",
    ),
    Shot("add-a-family", "coordinator", "/desk/families", _MAIN_ACTION),
    Shot("record-a-visit", "coordinator", "/desk/visits/due", _link("/visits/new")),
    Shot(
        "send-a-notice",
        "coordinator",
        "/desk/office-notices",
        follow=(_record("/desk/office-notices"),),
    ),
    Shot("answer-a-notice", "coordinator", "/desk/returns", _SUBMIT, (_record("/desk/returns"),)),
    Shot("write-the-work-report", "coordinator", "/desk/report", _MAIN_ACTION),
    Shot("get-started", "administrator", "/office/settings/first-day"),
    Shot("name-your-site", "administrator", "/office/settings"),
    Shot("add-organisations", "administrator", "/office/organisations", _link("/list")),
    Shot("invite-a-colleague", "administrator", "/office/grants/invitations", _SUBMIT),
    Shot("hand-over-your-work", "administrator", "/office/grants/hand-over", "#f-parts"),
    Shot("assign-a-role", "administrator", "/office/grants", _MAIN_ACTION),
    Shot(
        "set-signatories",
        "administrator",
        "/office/hours/certificates",
        "#signatories",
    ),
    Shot(
        "set-up-sms",
        "administrator",
        "/office/settings/sending",
        "#texts summary",
    ),
    Shot("set-up-a-rights-desk", "administrator", "/desk/members", _MAIN_ACTION),
    Shot("change-hour-rules", "administrator", "/office/rules", _MAIN_ACTION),
    Shot("check-the-system", "administrator", "/office/settings/all", ".item:has([href$=health])"),
    Shot(
        "rights-desk",
        "coordinator",
        "/desk/requests",
        ".page-actions .btn-primary",
        (_record("/desk/requests"),),
    ),
)
"""One for each page of docs/guide/how-to, without the office's menu."""

REFERENCE = (
    Shot("office", "coordinator", "/office"),
    Shot("rosters", "coordinator", "/office/rosters?show=1&activity_id={now}"),
    Shot("overview", "coordinator", "/office/overview"),
)
"""Whole screens, for the reference pages."""

PRODUCT = (
    Shot("duty", "coordinator", "/office/schedule/duties/{duty}?month={month}"),
    Shot("front", "volunteer", "/"),
)
"""Whole screens that appear only beside Today in the README's picture."""
