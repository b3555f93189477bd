"""The case types of projects, expenses, calls and applications."""
