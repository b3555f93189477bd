"""The /me/consent page, which asks volunteers to accept an updated privacy notice.

The prompt appears at sign-in and on session refresh (every 15 minutes) until accepted. It never
interrupts a form submission or check-in, whose codes expire in 30 seconds. Nothing is blocked
meanwhile, because service records must be kept by law.
"""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.consent import renew_consent
from services.volunteers.core.accounts.schemas import ConsentInput
from services.volunteers.core.people.domain.volunteers import has_consented
from services.volunteers.core.records.domain.types import Volunteer
from shared.pages import Form, Pages, done, show, t
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.time.births import age_of
from shared.web import allow, current

_EXEMPT_PATHS = ("/c", "/my/code", "/onsite", "/me/consent", "/me/leave", "/sign-out")


def is_uninterruptible(url: str) -> bool:
    """Return whether no prompt may come before this page, such as a check-in."""
    path = url.partition("?")[0]
    return any(path == prefix or path.startswith(f"{prefix}/") for prefix in _EXEMPT_PATHS)


def with_consent_prompt(next_url: str, volunteer_id: str, context: Context) -> str:
    """Return ``next_url``, routed through the consent page if consent is outstanding."""
    if is_uninterruptible(next_url):
        return next_url
    person = context.store.people.get(volunteer_id)
    provisional = person.get("provisional_by") is not None  # identity not yet confirmed
    if provisional or has_consented(person, context.settings.consent_version):
        return next_url
    return f"/me/consent?next={quote_local_url(next_url)}"


def pages(context: Context) -> Pages:
    """Build the consent blueprint."""
    routes = Pages("consent", __name__, url_prefix="/me")

    @routes.route("/consent", methods=["GET", "POST"])
    @allow("volunteer")
    def consent() -> Response:
        """Show the current privacy notice and its changes, and record consent."""
        next_url = safe_local_url(request.args.get("next", "/me"))
        form = Form()
        if form.sent and form.attempt(lambda: _record_consent(form, context)):
            return done(next_url, "谢谢，您的同意已记录。", "Your consent has been recorded.")
        if "consent_version" in form.errors and not request.form.get("consent_version"):
            form.errors["consent_version"] = [t("请阅读并勾选同意。", "Tick the box to agree.")]
        person = context.store.people.get(current().volunteer_id)
        return show(
            "accounts/consent.html",
            title=t("个人信息处理说明", "Privacy notice"),
            status=form.status,
            back=("/me#consents", t("我的资料", "My profile")),
            form=form,
            settings=context.settings,
            last=person["consents"][-1] if person["consents"] else None,
            agreed=has_consented(person, context.settings.consent_version),
            guardian=_guardian_name(person, context),
        )

    return routes


def _record_consent(form: Form, context: Context) -> Volunteer:
    version = form.load(ConsentInput())["consent_version"]
    return renew_consent(version, actor=current(), context=context)


def _guardian_name(person: Volunteer, context: Context) -> str | None:
    """Return the guardian's name if the volunteer is a child."""
    age = age_of(person, context.today)
    is_child = age.may_be_under(context.settings.guardian_age)
    return person["guardian"]["name"] if is_child and person["guardian"] else None
