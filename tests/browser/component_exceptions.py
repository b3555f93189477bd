"""The pages that have a reason to differ from the rules of ``component_checks``."""

from collections.abc import Iterable, Mapping

from tests.browser.component_checks import Finding

Exceptions = Mapping[str, Mapping[str, str]]

_GUIDE = "The tables of the guide hold sentences, not records."
_LOSSES = "Each row says what an irreversible step removes or keeps, and is read whole."
_PAPER = "The page shows a document as it is printed or sent, so nothing in it is folded."
_WARNING = "Each row is a warning about the imported hours, which is read whole."
_ACCESSES = "An access log shows every look and its reason at once."
_HANDOVER = "Each row says what a leaving colleague holds and how to pass it on."

# The reasons, by the page's route and then by the check that it may fail.
EXCEPTIONS: Exceptions = {
    "/sign-in/code": {"person": "She types her own number, from the paper that has her code."},
    "/help": {"primary": "Calling the police stays as prominent as sending the message."},
    "/guide/<string:guide_page>": {"rows": _GUIDE},
    "/office/guide/<string:guide_page>": {"rows": _GUIDE},
    "/me/delete": {"rows": _LOSSES},
    "/office/people/<string:volunteer_id>/delete": {"rows": _LOSSES},
    "/office/grants/<string:volunteer_id>/powers": {"rows": _HANDOVER},
    "/office/grants/hand-over": {"rows": _HANDOVER},
    "/organise/unassigned": {"rows": "Each row has two choices, whose options are read whole."},
    "/office/move-out": {"rows": "Each row says which personal data its download holds."},
    "/office/people/import-hours/<string:job_id>": {"rows": _WARNING},
    "/office/people/import-hours/records/<string:import_id>": {"rows": _WARNING},
    "/office/schedule/duties/<string:duty_id>/sheet": {"rows": _PAPER},
    "/office/schedule/sheet": {"rows": _PAPER},
    "/certificates/<string:number>": {"rows": _PAPER},
    "/desk/nominations/<string:key>/form": {"rows": _PAPER},
    "/office/settings/first-day": {"rows": "An open step says why it matters, above its buttons."},
    "/office/health": {"rows": "A failing check says what is wrong and what to do."},
    "/desk/nominations/<string:key>": {
        "rows": "The history quotes each statement that was confirmed."
    },
    "/desk/registers/custom/<string:custom_register_id>/accesses": {"rows": _ACCESSES},
    "/desk/requests/<string:key>/accesses": {"rows": _ACCESSES},
    "/desk/requests/reported": {
        "rows": "A row tells the reporter to phone if nobody may have seen it."
    },
    "/office/reports": {
        "repeat": "The warning says what the figures lack, and each row has its own action."
    },
    "/office/settings/looks": dict.fromkeys(
        ("primary", "repeat"), "The style guide shows a sample of every component."
    ),
}


def list_problems(
    rule: str, findings: Iterable[Finding], exceptions: Exceptions = EXCEPTIONS
) -> list[str]:
    """Return a page's findings that have no reason, and its reasons that have no finding."""
    reasons = exceptions.get(rule, {})
    distinct = sorted(set(findings))
    unexplained = [f"{check}: {detail}" for check, detail in distinct if check not in reasons]
    unused = sorted(reasons.keys() - {finding.check for finding in distinct})
    return [*unexplained, *(f"{check}: passes, so remove its exception" for check in unused)]
