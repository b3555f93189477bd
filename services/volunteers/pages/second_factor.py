"""/me/second-factor: one-time codes beside the password."""

from collections.abc import Callable
from typing import Any

import segno
from flask import Response
from markupsafe import Markup

from services.volunteers.context import Context
from services.volunteers.http.own_inputs import OneTimeCodeInput, PasswordAgainInput
from services.volunteers.operations.accounts.set_second_factor import (
    offer_second_factor,
    recover_second_factor,
    set_second_factor,
    turn_off_second_factor,
)
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """/me/second-factor, and the button of a second person."""
    routes = Pages("second_factor", __name__)

    def page(form: Form, secret: str = "", address: str = "") -> Response:
        kept = context.store.people.get(current().volunteer_id).get("second_factor")
        return show(
            "volunteers/second_factor.html",
            title=t("两步验证", "Two-step sign-in"),
            status=form.status,
            back=("/me", t("我的资料", "My record")),
            form=form,
            since=kept["since"] if kept else None,
            secret=secret,
            code=_drawn(address) if address else "",
        )

    _own(routes, page, context)
    _recovery(routes, context)
    return routes


def _own(routes: Pages, page: Callable[..., Response], context: Context) -> None:
    @routes.get("/me/second-factor")
    @allow("volunteer")
    def shown() -> Response:
        """Whether codes are asked for, and how to begin."""
        return page(Form())

    @routes.post("/me/second-factor")
    @allow("volunteer", secret=True)
    def offer() -> Response:
        """A new secret, shown once."""
        form = Form()
        if form.attempt(lambda: offer_second_factor(_password(form), **_mine(context))):
            return page(form, *form.result)
        return page(form)

    @routes.post("/me/second-factor/confirm")
    @allow("volunteer", secret=True)
    def confirm() -> Response:
        """The first code: from now on each sign-in asks for one."""
        form = Form()

        def act() -> None:
            code = form.load(OneTimeCodeInput())["one_time_code"]
            set_second_factor(code, **_mine(context))

        if form.attempt(act):
            return done(
                "/me",
                "两步验证已开启，其他设备已退出登录。",
                "Two-step sign-in is on. Your other devices were signed out.",
            )
        return page(form)

    @routes.post("/me/second-factor/off")
    @allow("volunteer", secret=True)
    def off() -> Response:
        """The password alone again."""
        form = Form()
        if form.attempt(lambda: turn_off_second_factor(_password(form), **_mine(context))):
            return done(
                "/me",
                "两步验证已关闭，其他设备已退出登录。",
                "Two-step sign-in is off. Your other devices were signed out.",
            )
        return page(form)


def _recovery(routes: Pages, context: Context) -> None:
    @routes.post("/office/people/<string:volunteer_id>/second-factor")
    @allow("coordinator")
    def recover(volunteer_id: str) -> Response:
        """She lost her phone, and was seen in person."""
        recover_second_factor(volunteer_id, **_mine(context))
        there = f"/office/people/{volunteer_id}"
        return done(there, "她的两步验证已关闭。", "Her two-step sign-in is off.")


def _mine(context: Context) -> Any:
    return {"actor": current(), "context": context}


def _password(form: Form) -> str | None:
    return form.load(PasswordAgainInput()).get("password")


def _drawn(address: str) -> Markup:
    svg = segno.make(address, error="m", micro=False).svg_inline(scale=5, border=4, light="white")
    return Markup(svg)  # noqa: S704 - drawn here
