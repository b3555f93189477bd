"""The input that both the pages and the API accept."""

from shared.web.schemas import Id, Input, Prose, Text, TypedCode


class KioskInput(Input):
    """A new kiosk: its venue, and a name that tells it from others there."""

    place_id = Id(required=True)
    name = Prose(max=40, required=True)


class KioskPairingInput(Input):
    """The pairing code that staff received when they added the kiosk."""

    pairing_code = TypedCode(max=40, required=True)


class KioskCodeInput(Input):
    """A kiosk code, or the text of a personal QR code."""

    code = Text(max=200, required=True)
