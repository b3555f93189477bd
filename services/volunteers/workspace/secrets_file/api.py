"""The API route for the sealed secrets file."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.workspace.secrets_file.operations import download_secrets
from services.volunteers.workspace.secrets_file.schemas import SecretsFileInput
from shared.json_types import JsonDict
from shared.pages.tour import is_example_session
from shared.web import allow, current
from shared.web.caller import client_network


class SecretsFile(Schema):
    """The text to save as a file, which opens only together with a backup."""

    content = fields.String(required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("secrets_file", __name__, url_prefix="/api/v1/checklist")

    @routes.post("/secrets-file")
    @allow("administrator", secret=True)
    @routes.arguments(SecretsFileInput())
    @routes.response(200, SecretsFile())
    def download_secrets_file(body: JsonDict) -> dict[str, str]:
        """Get the sealed secrets, as an administrator of the top organisation. This is logged."""
        text = download_secrets(
            **body,
            address=client_network(),
            is_example=is_example_session(),
            actor=current(),
            context=context,
        )
        return {"content": text}

    return routes
