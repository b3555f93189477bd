"""Pages for setting up, turning off and resetting two-step verification."""

from collections.abc import Callable
from typing import Any

import segno
from flask import Response
from markupsafe import Markup

from services.volunteers.context import Context
from services.volunteers.http.inputs import OneTimeCodeInput, PasswordAgainInput
from services.volunteers.operations.accounts.set_second_factor import (
    reset_second_factor,
    set_second_factor,
    start_second_factor_setup,
    turn_off_second_factor,
)
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the blueprint for /me/second-factor and the coordinator's reset action."""
    routes = Pages("second_factor", __name__)

    def page(form: Form, secret: str = "", address: str = "") -> Response:
        factor = context.store.people.get(current().volunteer_id).get("second_factor")
        return show(
            "volunteers/second_factor.html",
            title=t("两步验证", "Two-step verification"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
            since=factor["since"] if factor else None,
            secret=secret,
            code=_render_qr_code(address) if address else "",
        )

    _add_own_routes(routes, page, context)
    _add_reset_route(routes, context)
    return routes


def _add_own_routes(routes: Pages, page: Callable[..., Response], context: Context) -> None:
    @routes.get("/me/second-factor")
    @allow("volunteer")
    def show_status() -> Response:
        """Show whether two-step verification is on and how to set it up."""
        return page(Form())

    @routes.post("/me/second-factor")
    @allow("volunteer", secret=True)
    def start_setup() -> Response:
        """Generate a secret and display it once."""
        form = Form()
        if form.attempt(
            lambda: start_second_factor_setup(_read_password(form), **_operation_kwargs(context))
        ):
            return page(form, *form.result)
        return page(form)

    @routes.post("/me/second-factor/confirm")
    @allow("volunteer", secret=True)
    def confirm() -> Response:
        """Verify the first code and turn on two-step verification."""
        form = Form()

        def submit() -> None:
            code = form.load(OneTimeCodeInput())["one_time_code"]
            set_second_factor(code, **_operation_kwargs(context))

        if form.attempt(submit):
            return done(
                "/me",
                "两步验证已开启，其他设备已退出登录。",
                "Two-step verification is on. Your other devices were signed out.",
            )
        return page(form)

    @routes.post("/me/second-factor/off")
    @allow("volunteer", secret=True)
    def turn_off() -> Response:
        """Turn off two-step verification."""
        form = Form()
        if form.attempt(
            lambda: turn_off_second_factor(_read_password(form), **_operation_kwargs(context))
        ):
            return done(
                "/me",
                "两步验证已关闭，其他设备已退出登录。",
                "Two-step verification is off. Your other devices were signed out.",
            )
        return page(form)


def _add_reset_route(routes: Pages, context: Context) -> None:
    @routes.post("/office/people/<string:volunteer_id>/second-factor")
    @allow("coordinator")
    def reset_for_volunteer(volunteer_id: str) -> Response:
        """Reset two-step verification for a volunteer who has lost their device."""
        reset_second_factor(volunteer_id, **_operation_kwargs(context))
        url = f"/office/people/{volunteer_id}"
        return done(
            url,
            "该志愿者的两步验证已关闭。",
            "Two-step verification is now off for this volunteer.",
        )


def _operation_kwargs(context: Context) -> Any:
    return {"actor": current(), "context": context}


def _read_password(form: Form) -> str | None:
    return form.load(PasswordAgainInput()).get("password")


def _render_qr_code(uri: str) -> Markup:
    svg = segno.make(uri, error="m", micro=False).svg_inline(scale=5, border=4, light="white")
    return Markup(svg)  # noqa: S704 - the SVG is generated locally
