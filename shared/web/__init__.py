"""The HTTP framework shared by all services: application factory, access control and OpenAPI."""

from shared.web.access import allow, current, current_or_none
from shared.web.app import create_app, served
from shared.web.openapi import sends

__all__ = ["allow", "create_app", "current", "current_or_none", "sends", "served"]
