"""The event catalogue lists every contract once, with consistently formed names.

A contract is the class that defines an event type. CONTRACTS maps each type to its contract,
SUBSCRIPTIONS maps each handler to those it consumes, and UNSUBSCRIBED lists those that no handler
consumes. FILES are the modules that define contracts.
"""

import re
from types import ModuleType

import pytest

from shared.contracts import (
    activities,
    activities_api_keys,
    activities_batches,
    activities_busy_days,
    activities_courses,
    activities_invitations,
    activities_lists,
    activities_names,
    activities_powers,
    activities_sign_ups,
    activities_usage,
    activities_uses,
    catalogue,
    hours,
    hours_api_keys,
    hours_batches,
    hours_imports,
    hours_mergers,
    hours_people,
    hours_rewards,
    hours_usage,
    hours_uses,
    notifications,
    notifications_uses,
    registers,
    registers_awards,
    registers_care,
    registers_pauses,
    registers_powers,
    registers_returns,
    registers_usage,
    registers_uses,
    registers_visits,
    volunteers,
    volunteers_api_keys,
    volunteers_imports,
    volunteers_privacy,
    volunteers_uses,
)
from shared.contracts.catalogue import CONTRACTS, SERVICES, SUBSCRIPTIONS, UNSUBSCRIBED
from shared.contracts.envelope import Contract

NAME = re.compile(r"[a-z]+\.[a-z]+(_[a-z]+)*")
PAST = ("ed", "withdrawn", "moved_up", "handed_over", "sent", "held", "frozen", "due")


FILES = (
    activities_api_keys,
    hours_api_keys,
    volunteers_api_keys,
    registers_awards,
    hours_batches,
    hours_imports,
    volunteers_imports,
    volunteers_privacy,
    activities_invitations,
    volunteers,
    activities,
    activities_batches,
    activities_lists,
    activities_busy_days,
    activities_courses,
    activities_sign_ups,
    hours,
    hours_mergers,
    hours_people,
    hours_rewards,
    activities_usage,
    hours_usage,
    activities_uses,
    hours_uses,
    notifications_uses,
    registers_uses,
    volunteers_uses,
    registers_usage,
    notifications,
    activities_names,
    activities_powers,
    registers_powers,
    registers,
    registers_care,
    registers_pauses,
    registers_returns,
    registers_visits,
)


def contracts_in(module: ModuleType) -> list[type[Contract]]:
    """Return the contracts of a module that are event types."""
    return [
        value
        for value in vars(module).values()
        if isinstance(value, type) and issubclass(value, Contract) and "type" in vars(value)
    ]


def test_every_event_has_a_consumer_or_is_listed_as_unconsumed() -> None:
    written = {contract.type for m in FILES for contract in contracts_in(m)}
    assert written == set(CONTRACTS)
    for kind in UNSUBSCRIBED:
        assert not catalogue.has_subscribers(kind.type), (
            f"{kind.type} is heard now: take it out of UNSUBSCRIBED"
        )


@pytest.mark.parametrize("module", FILES)
def test_each_contract_module_holds_its_own_services_events(module: ModuleType) -> None:
    service = module.__name__.rsplit(".", 1)[1].split("_")[0]
    for contract in contracts_in(module):
        assert contract.type.startswith(service + ".")
        words = re.sub(r"(?<!^)(?=[A-Z])", "_", contract.__name__).lower()
        assert contract.type == f"{service}.{words}", "class and type bear one name"


@pytest.mark.parametrize("name", [*SUBSCRIPTIONS, *CONTRACTS])
def test_event_names_start_with_the_service_name(name: str) -> None:
    assert NAME.fullmatch(name)
    assert name.split(".")[0] in SERVICES


@pytest.mark.parametrize("name", sorted(CONTRACTS))
def test_events_are_facts_in_the_past_tense(name: str) -> None:
    assert name.endswith(PAST)


def test_no_handler_subscribes_to_a_type_twice() -> None:
    for handler, kinds in SUBSCRIPTIONS.items():
        assert len(set(kinds)) == len(kinds), handler


def test_no_event_has_an_identity_number_or_password_field() -> None:
    # A guardian's name and phone stay private; the ids of linked accounts keep a child with them.
    forbidden = re.compile(r"identity|id_card|document|cipher|blind|password|guardian")
    allowed = {f"volunteers.volunteer_{kind}.guardian_ids" for kind in ("registered", "changed")}
    for name, contract in CONTRACTS.items():
        for field in contract.fields:
            path = f"{name}.{field}"
            assert path in allowed or not forbidden.search(field), path
