"""Spreadsheets of people, organisations and earlier hours, and undoing their import."""
