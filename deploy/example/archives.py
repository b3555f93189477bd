"""Request the example's archive packages, which the workers build after the start."""

from deploy.example import county
from deploy.example.api_client import ExampleClient


def request_archives(cast: ExampleClient) -> None:
    year = cast.at(-45, 0).year  # the year with most of the simulated months
    body = {"organisation_id": cast.units[county.COUNTY], "year": year, "fonds": "J001"}
    for path in ("archives", "archives/activities"):
        cast.send(path, body, "coordinator")
