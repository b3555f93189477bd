"""API routes for kiosks, their scans and kiosk codes."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.activities.context import Context
from services.activities.core.attendance.domain import questions
from services.activities.core.attendance.domain.scan_readings import ACTIONS
from services.activities.on_site.kiosks.operations import codes, devices
from services.activities.on_site.kiosks.operations.scans import Confirmation, record_scan
from services.activities.on_site.kiosks.schemas import KioskCodeInput, KioskInput, KioskPairingInput
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.caller import client_network
from shared.web.problems import language
from shared.web.schemas import Instant, Text


class KioskScanInput(KioskCodeInput):
    """A person's code, with the kiosk's token."""

    token = Text(max=200, required=True)
    choice = fields.String(
        validate=validate.OneOf(tuple(ACTIONS)),
        metadata={"description": "Her answer to the last scan's question, within two minutes."},
    )


class KioskAnswer(Schema):
    """A kiosk. ``status`` is waiting, expired, active, paused or revoked."""

    kiosk_id = fields.String(required=True)
    name = fields.String(required=True)
    place_id = fields.String(required=True)
    venue = fields.String(required=True)
    status = fields.String(required=True)
    pairing_code = fields.String(required=True, allow_none=True)
    pairing_expires_at = Instant(required=True)
    created_at = Instant(required=True)
    created_by_name = fields.String(required=True, allow_none=True)
    paired_at = Instant(required=True, allow_none=True)
    last_used_at = Instant(required=True, allow_none=True)
    revoked_at = Instant(required=True, allow_none=True)
    revoked_by_name = fields.String(required=True, allow_none=True)


class KioskListAnswer(Schema):
    """Kiosks, the newest first."""

    items = fields.List(fields.Nested(KioskAnswer()), required=True)


class KioskTokenAnswer(Schema):
    """The token with which a kiosk sends scans."""

    token = fields.String(required=True)


class KioskChoiceAnswer(Schema):
    """An answer to offer, with the text for its button."""

    choice = fields.String(required=True)
    label = fields.String(required=True)


class KioskScanAnswer(Schema):
    """A check-in ("in") or check-out ("out"). A repeat has recorded nothing."""

    masked_name = fields.String(required=True)
    action = fields.String(required=True)
    at = Instant(required=True)
    is_repeat = fields.Boolean(required=True)
    question = fields.String(metadata={"description": "Present if the scan has other readings."})
    choices = fields.List(fields.Nested(KioskChoiceAnswer()), required=True)
    notice = fields.String(metadata={"description": "Present if she must see the organiser."})


class KioskCodeAnswer(Schema):
    """A person's kiosk code, which is null until one is issued."""

    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    code = fields.String(required=True, allow_none=True)
    has_ended = fields.Boolean(
        required=True,
        metadata={"description": "The last code ended because the account may have changed hands."},
    )


def _serialise_scan(confirmation: Confirmation, lang: str) -> JsonDict:
    choices = confirmation["choices"]
    labels = questions.word_answers(choices, lang)
    labelled = [{"choice": key, "label": label} for key, label in labels.items()]
    response: JsonDict = {**confirmation, "choices": labelled}
    if choices:
        response["question"] = questions.word_question(choices, lang)
    if confirmation["needs_back_entry"]:
        response["notice"] = questions.BACK_ENTRY_NOTICE[lang]
    return response


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("kiosks", __name__, url_prefix="/api/v1/kiosks")

    @routes.get("")
    @allow("organiser")
    @routes.response(200, KioskListAnswer())
    def list_kiosks() -> JsonDict:
        """List the kiosks at the caller's venues, including revoked ones."""
        return {"items": devices.list_kiosks(current(), context=context)}

    @routes.post("")
    @allow("organiser", secret=True)
    @routes.arguments(KioskInput())
    @routes.response(201, KioskAnswer())
    def add_kiosk(body: JsonDict) -> devices.KioskView:
        """Add a kiosk at a venue. Its pairing code works once, within ten minutes."""
        return devices.add_kiosk(body["place_id"], body["name"], current(), context=context)

    @routes.post("/<string:kiosk_id>/revoke")
    @allow("organiser")
    @routes.response(200, KioskAnswer())
    def revoke_kiosk(kiosk_id: str) -> devices.KioskView:
        """Revoke a kiosk, with immediate effect."""
        return devices.revoke_kiosk(kiosk_id, current(), context=context)

    @routes.post("/pairings")
    @allow("public", secret=True)
    @routes.arguments(KioskPairingInput())
    @routes.response(200, KioskTokenAnswer())
    def pair_kiosk(body: JsonDict) -> JsonDict:
        """Exchange a pairing code for the kiosk's token."""
        return {
            "token": devices.pair_kiosk(body["pairing_code"], client_network(), context=context)
        }

    @routes.post("/scans")
    @allow("public", secret=True)
    @routes.arguments(KioskScanInput())
    @routes.response(200, KioskScanAnswer())
    def create_kiosk_scan(body: JsonDict) -> JsonDict:
        """Check a code's owner in to a shift at the kiosk's venue, or out of it."""
        return _serialise_scan(record_scan(**body, context=context), language())

    @routes.get("/codes/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(200, KioskCodeAnswer())
    def get_kiosk_code(volunteer_id: str) -> codes.CodeView:
        """Get a kiosk code, as its owner or her coordinator."""
        return codes.get_code(volunteer_id, current(), context=context)

    @routes.delete("/own-code")
    @allow("volunteer", provisional=True)
    @routes.response(204)
    def end_kiosk_code() -> None:
        """End your own kiosk code without getting a new one."""
        codes.end_own_code(current(), context=context)

    @routes.post("/codes/<string:volunteer_id>")
    @allow("volunteer", secret=True)
    @routes.response(200, KioskCodeAnswer())
    def issue_kiosk_code(volunteer_id: str) -> codes.CodeView:
        """Issue a new kiosk code, as its owner or her coordinator. The previous one ends."""
        return codes.issue_code(volunteer_id, current(), context=context)

    return routes
