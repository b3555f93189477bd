"""API routes for sessions, two-step verification (TOTP) and resetting a forgotten password."""

from dataclasses import asdict
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, ValidationError, fields, validates_schema

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.limited_sessions import (
    Client,
    ProfileChoice,
    choose_profile,
    get_offer,
)
from services.volunteers.core.accounts.operations.password_sign_in import sign_in
from services.volunteers.core.accounts.operations.phone_proofs import (
    is_phone_proved,
    prove_phone,
    request_phone_code,
)
from services.volunteers.core.accounts.operations.recovery import (
    recover_password,
    request_reset_code,
)
from services.volunteers.core.accounts.operations.second_factors import (
    reset_second_factor,
    set_second_factor,
    start_second_factor_setup,
    turn_off_second_factor,
)
from services.volunteers.core.accounts.operations.sessions import (
    end_session,
    refresh_session,
    sign_out,
    sign_out_everywhere,
)
from services.volunteers.core.accounts.operations.sms_sign_in import (
    request_sms_code,
    sign_in_with_sms,
)
from services.volunteers.core.accounts.operations.wechat import find_link, unlink_wechat
from services.volunteers.core.accounts.schemas import (
    FIRST_CODE,
    ID_ENDING,
    AskForCodeInput,
    OneTimeCodeInput,
    OwnCodeInput,
    PasswordAgainInput,
    PhoneCodeInput,
    Secret,
    SignInInput,
    SmsCodeInput,
    SmsCodeRequestInput,
)
from services.volunteers.core.accounts.views import list_sessions
from services.volunteers.core.accounts.web import build_sign_in_request
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.caller import client_network, device
from shared.web.schemas import Input, Instant, Text, TypedCode


class SignedAnswer(Schema):
    """The tokens issued on sign-in or refresh."""

    volunteer_id = fields.String(required=True)
    access_token = fields.String(required=True)
    expires_at = Instant(required=True)
    refresh_token = fields.String(required=True)


class SessionAnswer(Schema):
    session_id = fields.String(required=True)
    device = fields.String(required=True)
    method = fields.String(
        required=True, metadata={"description": "How it signed in: password, sms or wechat."}
    )
    began_at = Instant(required=True)
    used_at = Instant(required=True)
    current = fields.Boolean(required=True)


class SessionsAnswer(Schema):
    items = fields.List(fields.Nested(SessionAnswer()), required=True)


class SecondFactorAnswer(Schema):
    secret = fields.String(required=True, metadata={"description": "Base32 secret, shown once."})
    address = fields.String(
        required=True, metadata={"description": ("otpauth:// URI for a QR code.")}
    )


class RefreshInput(Input):
    refresh_token = Secret(required=True)


class ProfileChoiceInput(Input):
    """A choice of profile, by either ``volunteer_id`` or ``id_ending``."""

    choice_token = Secret(required=True)
    volunteer_id = Text(max=40)
    id_ending = TypedCode(max=20, metadata={"description": f"{ID_ENDING}."})
    password = Secret(metadata={"description": FIRST_CODE})

    @validates_schema
    def _require_one(self, data: JsonDict, **_: Any) -> None:
        if not data.get("volunteer_id") and not data.get("id_ending"):
            raise ValidationError("Missing data for required field.", "volunteer_id")


class OfferedProfileAnswer(Schema):
    volunteer_id = fields.String(required=True, attribute="_id")
    name = fields.String(required=True)


class SmsSignInAnswer(Schema):
    """Either the tokens of a limited session, or a choice for POST /sessions/choice."""

    volunteer_id = fields.String()
    access_token = fields.String()
    expires_at = Instant()
    refresh_token = fields.String()
    choice_token = fields.String(metadata={"description": "Works once, within ten minutes."})
    profiles = fields.List(fields.Nested(OfferedProfileAnswer()))
    has_unnamed = fields.Boolean(
        metadata={"description": "Whether there is a profile that only `id_ending` opens."}
    )
    needs_password = fields.Boolean(
        metadata={"description": "Whether there is a profile that only its password opens."}
    )


def sessions_blueprint(context: Context) -> Blueprint:
    """Build the /sessions blueprint."""
    routes = Blueprint("sessions", __name__, url_prefix="/api/v1/sessions")

    @routes.post("/sms-code")
    @allow("public", secret=True)
    @routes.arguments(SmsCodeRequestInput())
    @routes.response(204)
    def request_sign_in_code(fields: JsonDict) -> None:
        """Request a code by SMS. At most one a minute is sent.

        The response does not reveal whether the number is registered.
        """
        request_sms_code(fields["phone"], address=client_network(), context=context)

    @routes.put("/sms-code")
    @allow("public", secret=True)
    @routes.arguments(SmsCodeInput())
    @routes.response(200, SmsSignInAnswer())
    def enter_sign_in_code(fields: JsonDict) -> JsonDict:
        """Sign in with the code. The session is limited: it opens no powers."""
        return _sign_in_with_code(fields, context)

    @routes.post("/choice")
    @allow("public", secret=True)
    @routes.arguments(ProfileChoiceInput())
    @routes.response(201, SignedAnswer())
    def choose_own_profile(fields: JsonDict) -> JsonDict:
        """Open one of the profiles on a shared phone, or a dormant one."""
        secret = fields.pop("choice_token")
        client = Client(client_network(), device())
        return asdict(choose_profile(secret, client, **fields, context=context)[0])

    @routes.post("")
    @allow("public", secret=True)
    @routes.arguments(SignInInput())
    @routes.response(201, SignedAnswer())
    def create_session(fields: JsonDict) -> JsonDict:
        """Sign in with phone (or volunteer number) and password."""
        return asdict(sign_in(build_sign_in_request(fields), context=context))

    @routes.post("/refresh")
    @allow("public", secret=True)
    @routes.arguments(RefreshInput())
    @routes.response(200, SignedAnswer())
    def refresh(fields: JsonDict) -> JsonDict:
        """Exchange a single-use refresh token for new tokens."""
        token = fields["refresh_token"]
        return asdict(refresh_session(token, context=context))

    @routes.delete("/current")
    @allow("public", secret=True)
    @routes.arguments(RefreshInput())
    @routes.response(204)
    def end_current_session(fields: JsonDict) -> None:
        """Sign out of the session that this refresh token belongs to."""
        sign_out(fields["refresh_token"], context=context)

    @routes.get("")
    @allow("volunteer")
    @routes.response(200, SessionsAnswer())
    def list_own_sessions() -> JsonDict:
        """List your sessions, most recently used first."""
        return {"items": list_sessions(current(), context.store, context.clock())}

    @routes.delete("/<string:session_id>")
    @allow("volunteer", provisional=True)
    @routes.response(204)
    def end_selected_session(session_id: str) -> None:
        """Sign out of one session."""
        end_session(session_id, actor=current(), context=context)

    @routes.delete("")
    @allow("volunteer", provisional=True)
    @routes.response(204)
    def end_all() -> None:
        """Sign out of all sessions."""
        sign_out_everywhere(actor=current(), context=context)

    return routes


def second_factors_blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers/me/second-factor and /volunteers/{id}/second-factor."""
    routes = Blueprint("second_factors", __name__, url_prefix="/api/v1/volunteers")

    @routes.post("/me/second-factor")
    @allow("volunteer", secret=True)
    @routes.arguments(PasswordAgainInput())
    @routes.response(201, SecondFactorAnswer())
    def start_setup(fields: JsonDict) -> JsonDict:
        """Generate an authenticator secret for two-step verification."""
        password = fields.get("password")
        secret, uri = start_second_factor_setup(password, actor=current(), context=context)
        return {"secret": secret, "address": uri}

    @routes.put("/me/second-factor")
    @allow("volunteer", secret=True)
    @routes.arguments(OneTimeCodeInput())
    @routes.response(204)
    def confirm(fields: JsonDict) -> None:
        """Turn on two-step verification by confirming a code."""
        set_second_factor(fields["one_time_code"], actor=current(), context=context)

    @routes.delete("/me/second-factor")
    @allow("volunteer", secret=True)
    @routes.arguments(PasswordAgainInput())
    @routes.response(204)
    def turn_off(fields: JsonDict) -> None:
        """Turn off two-step verification."""
        password = fields.get("password")
        turn_off_second_factor(password, actor=current(), context=context)

    @routes.delete("/<string:volunteer_id>/second-factor")
    @allow("coordinator")
    @routes.response(204)
    def reset_for_volunteer(volunteer_id: str) -> None:
        """Reset a volunteer's two-step verification and notify them."""
        reset_second_factor(volunteer_id, actor=current(), context=context)

    return routes


def recovery_blueprint(context: Context) -> Blueprint:
    """Build the /volunteers/forgotten-password blueprint."""
    routes = Blueprint("recovery", __name__, url_prefix="/api/v1/volunteers/forgotten-password")

    @routes.post("")
    @allow("public", secret=True)
    @routes.arguments(AskForCodeInput())
    @routes.response(204)
    def request_code(fields: JsonDict) -> None:
        """Request a reset code by SMS or email.

        The response does not reveal whether the account exists.
        """
        request_reset_code(fields["phone"], address=client_network(), context=context)

    @routes.put("")
    @allow("public", secret=True)
    @routes.arguments(OwnCodeInput())
    @routes.response(204)
    def reset_password(fields: JsonDict) -> None:
        """Reset your password with a code and sign out of all devices."""
        phone = fields["phone"]
        code = fields["code"]
        new = fields["new_password"]
        ending = fields.get("id_ending", "")
        recover_password(
            phone, code, new, id_ending=ending, address=client_network(), context=context
        )

    return routes


class PhoneProofAnswer(Schema):
    proved = fields.Boolean(required=True)


def phone_proof_blueprint(context: Context) -> Blueprint:
    """Build the /volunteers/me/phone-proof blueprint."""
    routes = Blueprint("phone_proof", __name__, url_prefix="/api/v1/volunteers/me/phone-proof")

    @routes.get("")
    @allow("volunteer")
    @routes.response(200, PhoneProofAnswer())
    def get_phone_proof() -> JsonDict:
        """Get whether a code sent to your phone number was entered in your account."""
        return {
            "proved": is_phone_proved(context.store.people.get(current().volunteer_id), context)
        }

    @routes.post("")
    @allow("volunteer", secret=True)
    @routes.response(204)
    def request_proof_code() -> None:
        """Request a code by SMS to verify your phone number."""
        request_phone_code(address=client_network(), actor=current(), context=context)

    @routes.put("")
    @allow("volunteer", secret=True)
    @routes.arguments(PhoneCodeInput())
    @routes.response(204)
    def enter_proof_code(fields: JsonDict) -> None:
        """Verify your phone number with the code."""
        prove_phone(fields["code"], actor=current(), context=context)

    return routes


class WeChatLinkAnswer(Schema):
    linked_at = Instant(required=True, allow_none=True)


def wechat_blueprint(context: Context) -> Blueprint:
    """Build the routes of the caller's WeChat link. Only WeChat's browser can make one."""
    routes = Blueprint("wechat", __name__, url_prefix="/api/v1/sessions/wechat")

    @routes.get("")
    @allow("volunteer")
    @routes.response(200, WeChatLinkAnswer())
    def get_link() -> JsonDict:
        """Get the time at which you linked WeChat, if you have."""
        link = find_link(current().volunteer_id, context)
        return {"linked_at": link["changed_at"] if link else None}

    @routes.delete("")
    @allow("volunteer")
    @routes.response(204)
    def delete_link() -> None:
        """Unlink WeChat and end the sessions that it opened."""
        unlink_wechat(actor=current(), context=context)

    return routes


def _sign_in_with_code(fields: JsonDict, context: Context) -> JsonDict:
    client = Client(client_network(), device())
    phone = fields["phone"]
    code = fields["code"]
    password = fields.get("password")
    result = sign_in_with_sms(phone, code, "/", client, password=password, context=context)
    if not isinstance(result, ProfileChoice):
        return asdict(result)
    offer = get_offer(result.secret, context=context)
    return {
        "choice_token": result.secret,
        "profiles": offer.people,
        "has_unnamed": offer.has_unnamed,
        "needs_password": offer.needs_password,
    }
