"""Helpers that test_from_file.py shares with other test files."""


def form_with(page, field):
    return next(form for form in page.forms.values() if field in form.fields)
