"""Storage for hour rules, rule simulations and extra-hours approvals."""
