"""The events of the registers service about the use of imported records."""

from shared.contracts.volunteers_uses import UseQuestion, UseReply


class RegistersUseQueried(UseQuestion):
    """The undo of an import asked who uses its venues."""

    type = "registers.registers_use_queried"


class RegistersUseReported(UseReply):
    """The registers service reported which of an import's records it uses."""

    type = "registers.registers_use_reported"
