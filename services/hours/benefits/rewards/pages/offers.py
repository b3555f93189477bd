"""Office pages to create and edit rewards and adjust their stock."""

from typing import Any

from flask import Response, request

from services.hours.benefits.rewards.operations.offers import change_offer, create_offer
from services.hours.benefits.rewards.pages.counter import HREF as SHOP
from services.hours.benefits.rewards.schemas import OfferBody, OfferChanges
from services.hours.benefits.rewards.views import list_organisation_offers, read_offer
from services.hours.core.page_components.pages.office import OfficeContext, OrganisationArgs
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

HREF = f"{SHOP}/offers"
_EDITABLE_FIELDS = (
    "title",
    "description",
    "place",
    "minutes",
    "keep_days",
    "opens_at",
    "closes_at",
)


def pages(context: OfficeContext) -> Pages:
    """Build the reward list, creation form and edit page."""
    routes = Pages("office_offers", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def list_rewards() -> Response:
        by = current()
        args = load_query(OrganisationArgs())
        units, organisation_id = context.select_organisation(
            by, "organiser", args["organisation_id"]
        )
        page = list_organisation_offers(
            organisation_id, by, args["cursor"], args["limit"], store=context.store
        )
        return show(
            "rewards/offers.html",
            title=t("兑换物品", "Reward items"),
            units=units,
            new_href=by.has("coordinator") and f"{HREF}/new?organisation_id={organisation_id}",
            form=Form({"organisation_id": organisation_id}),
            **page,
        )

    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def add_reward() -> Response:
        organisation_id = request.args.get("organisation_id", "")
        form = Form({"organisation_id": organisation_id, "keep_days": 7, "stock": 10})
        if form.sent and form.attempt(lambda: _create_offer(form, context)):
            return done(f"{HREF}/{form.result['_id']}", "兑换物品已上架。", "Reward added.")
        return show(
            "rewards/new_offer.html",
            title=t("新增兑换物品", "Add a reward"),
            form=form,
            status=form.status,
            units=context.organisation_choices(current(), "coordinator"),
            back=(HREF, t("兑换物品", "Reward items")),
        )

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("organiser")
    def edit_reward(key: str) -> Response:
        lock_for_edit(key)
        offer = read_offer(key, by=current(), store=context.store)
        form = EditForm({name: offer[name] for name in _EDITABLE_FIELDS}, record=offer)
        if form.sent and form.attempt(lambda: _update_offer(form, key, context)):
            return done(f"{HREF}/{key}", "已保存。", "Saved.")
        return show(
            "rewards/offer.html",
            title=offer["title"],
            row=offer,
            form=form,
            status=form.status,
            may=current().reaches("coordinator", context.store.replicas.path_of(offer)),
            back=(
                f"{HREF}?organisation_id={offer['organisation_id']}",
                t("兑换物品", "Reward items"),
            ),
        )

    return routes


def _create_offer(form: Form, context: OfficeContext) -> Any:
    body = form.load(OfferBody())
    organisation_id = body.pop("organisation_id")
    return create_offer(organisation_id, body, by=current(), context=context)


def _update_offer(form: Form, key: str, context: OfficeContext) -> Any:
    body = form.load(OfferChanges())
    # ``more`` is the change in stock. ``pop`` removes it from ``body`` before the call.
    return change_offer(key, body, body.pop("more"), by=current(), store=context.store)
