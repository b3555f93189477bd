"""The volunteer directory page and its saved searches."""

from urllib.parse import urlencode

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.http.directory_schemas import SavedSearchInput
from services.volunteers.operations.directory.search_directory import search_directory
from services.volunteers.pages import directory_filters, labels, organisation_picker
from services.volunteers.pages.directory_filters import active_filters, read_search
from services.volunteers.views import organisations
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the /office/people blueprint."""
    routes = Pages("people", __name__, url_prefix="/office/people")

    @routes.get("")
    @allow("coordinator")
    def search() -> Response:
        return _render_directory(Form(), context)

    @routes.post("")
    @allow("coordinator")
    def save_search() -> Response:
        form = Form()

        def submit() -> None:
            read_search(context)
            name, query = form.load(SavedSearchInput())["name"], directory_filters.api_filters()
            context.store.saved_searches.save(current().volunteer_id, name, query)

        if form.attempt(submit):
            return done(results_url(), "已保存为常用查询。", "The search has been saved.")
        return _render_directory(form, context)

    @routes.post("/searches/<string:search_id>/delete")
    @allow("coordinator")
    def delete_search(search_id: str) -> Response:
        context.store.saved_searches.delete(current().volunteer_id, search_id)
        return done("/office/people", "常用查询已删除。", "The saved search has been deleted.")

    return routes


def results_url(**extra: str) -> str:
    """Return the directory's URL with the request's filters."""
    return "/office/people?" + urlencode({**(active_filters() or {"all": "1"}), **extra})


def _render_directory(save_form: Form, context: Context) -> Response:
    """Show the results. Listing is logged as data access, so nobody is listed by default."""
    actor, store, filters = current(), context.store, active_filters()
    paths, has_query = actor.paths("coordinator"), bool(filters or request.args.get("all"))
    term = filters.get("q") or filters.get("number") or filters.get("phone_tail")
    form, results = Form({**request.args.to_dict(), "q": term}, name="filters"), None
    if has_query and form.attempt(lambda: read_search(context, field_errors=True)):
        results = search_directory(form.result, actor=actor, context=context)
    cursor = results["next_cursor"] if results else None
    return show(
        "volunteers/people.html",
        title=t("志愿者", "Volunteers"),
        status=max(form.status, save_form.status),
        form=form,
        save_form=save_form,
        filters=filters,
        has_query=has_query,
        units=[] if has_query else organisations.list_with_volunteer_counts(store, paths),
        saved=store.saved_searches.list_for_owner(actor.volunteer_id),
        results=results,
        period=form.result and form.result.period,
        today=context.today.isoformat(),
        url=results_url(),
        next_url=results_url(cursor=cursor) if cursor else "",
        choice=organisation_picker.build_picker(store, form, paths),
        options=directory_filters.filter_options(store),
        statuses=labels.STATUSES,
    )
