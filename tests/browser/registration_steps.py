"""Register on the three steps of /register, or on the one page that an activity leads to."""

from tests.browser.effort import Effort
from tests.browser.sample_office import PASSWORD

CONTINUE = "main .action-bar .btn-primary"


def register(user: Effort, name: str, number: str, phone: str, **organisation: str) -> None:
    """Fill in and send the open form. ``organisation`` selects by ``value`` or ``label``.

    Without it, the form keeps the organisation of the link that opened it.
    """
    user.type("#f-name", name)
    user.type("[id='f-identity.number']", number)
    user.press(CONTINUE)
    user.type("#f-phone", phone)
    if organisation:
        user.choose("#f-organisation_id", **organisation)
    user.press(CONTINUE)
    user.type("#f-password", PASSWORD)
    user.type("#f-password_again", PASSWORD)
    user.press("#f-consent_version")
    user.press(CONTINUE)


def register_for_activity(user: Effort, name: str, number: str, phone: str) -> None:
    """Fill in and send the short form. The activity's page then signs her up by itself."""
    user.type("#f-name", name)
    user.type("[id='f-identity.number']", number)
    user.type("#f-phone", phone)
    user.type("#f-password", PASSWORD)
    user.press("#f-consent_version")
    user.press(CONTINUE)
