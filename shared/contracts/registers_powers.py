"""The event with which the registers service says who holds its powers."""

from shared.contracts.activities_powers import PowersChanged


class RegistersPowersChanged(PowersChanged):
    """A person's powers in the registers service changed. The highest ``revision`` is current."""

    type = "registers.registers_powers_changed"
