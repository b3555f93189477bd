"""Every case type with generated pages declares how they present it."""

from flask import Flask

from tests.integration.case_layouts import missing_declarations


def test_every_case_type_declares_its_columns_lead_and_form_groups(app: Flask) -> None:
    assert missing_declarations(app) == []
