"""The office's package of the annual archive: plans, reports, registers and closed cases."""
