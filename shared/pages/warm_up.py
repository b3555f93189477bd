"""Load the templates that the first requests need, before a process takes any."""

from flask import Flask

# The frames, the components and Today. Loading all the others would slow every start, and keep
# rarely used pages in memory.
_FIRST_TEMPLATES = (
    *("page.html", "top.html", "bottom.html", "branding.html", "office/"),
    *("inbox/unread.html", "health/banner.html", "parts.html", "components/"),
    *("today/", "overview/today_figures.html", "turnout/week_filled.html"),
)


def load_first_templates(app: Flask) -> None:
    """Read them from the ``TemplateCache``, or compile them and add them to it."""
    for name in app.jinja_env.list_templates():
        if name.startswith(_FIRST_TEMPLATES):
            app.jinja_env.get_template(name)
