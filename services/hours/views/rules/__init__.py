"""Read models of hour rules, rule simulations and extra-hours approvals."""
