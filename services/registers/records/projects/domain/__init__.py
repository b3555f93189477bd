"""Rules for projects, calls and budgets."""
