"""The village fixture that the tests of families share."""

from datetime import UTC, datetime

import pytest

from services.registers.settings import RegistersSettings
from services.registers.store import Store
from tests.integration.registers.desks import KEYS
from tests.integration.registers.families.village import Village
from tests.support.contexts import make_context


@pytest.fixture
def village(shared_app, store, clock, bearer, visitor, check_openapi):
    clock.now = datetime(2026, 9, 28, 2, tzinfo=UTC)
    context = make_context(Store(store.database, KEYS), clock, RegistersSettings())
    return Village(shared_app.on(context.store, clock), context, bearer, visitor)
