"""The pages that have a reason to differ from the rules of ``component_checks``."""

from collections.abc import Iterable, Mapping

from tests.browser.component_checks import Finding

Exceptions = Mapping[str, Mapping[str, str]]

_GUIDE = "The tables of the guide hold sentences, not records."

# The reasons, by the page's route and then by the check that it may fail.
EXCEPTIONS: Exceptions = {
    "/sign-in/code": {"person": "She types her own number, from the paper that has her code."},
    "/help": {"primary": "Calling the police stays as prominent as sending the message."},
    "/guide/<string:guide_page>": {"rows": _GUIDE},
    "/office/guide/<string:guide_page>": {"rows": _GUIDE},
    "/office/reports": {
        "repeat": "The warning says what the figures lack, and each row has its own action."
    },
    "/office/settings/looks": dict.fromkeys(
        ("primary", "header", "repeat"), "The style guide shows a sample of every component."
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
