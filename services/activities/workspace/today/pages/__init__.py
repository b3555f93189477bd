"""The tasks, cards and steps of the month that this service contributes to Today."""
