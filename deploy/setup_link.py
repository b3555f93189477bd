"""Print a set-up link if one is needed. Runs with the environment of the volunteers service."""

from deploy.first_people import service_context
from services.volunteers.workspace.site.operations import issue_setup_link
from shared import settings

if __name__ == "__main__":
    print(issue_setup_link(settings.read("volunteers").public_url, context=service_context()) or "")
