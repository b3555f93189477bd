"""The lines that the services add to the page on which a cadre hands over her work."""

from typing import NamedTuple

from flask import Response, request

from shared.pages import fragment
from shared.replicas.volunteers import Replicas
from shared.web import current


class NamedJobs(NamedTuple):
    """The titles of one kind of record of which the cadre is in charge."""

    label: str
    titles: list[str]


def list_requested_paths(replicas: Replicas) -> list[str]:
    """Return the paths of the request's ``organisation_id`` values that the reader manages."""
    organisations = replicas.organisations(request.args.getlist("organisation_id"))
    paths = (organisation["path"] for organisation in organisations.values())
    return [path for path in paths if current().reaches("coordinator", path)]


def show_jobs(*kinds: NamedJobs) -> Response:
    return fragment("work_handovers/named_jobs.html", kinds=kinds)
