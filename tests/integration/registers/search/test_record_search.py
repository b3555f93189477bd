"""The office search for ordinary records. The role matrix covers confidential ones."""

from services.registers.planning.plans.cases.items import TASKS
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from services.registers.workspace.search.cases import find
from shared.cases import CaseRepository, schemas
from shared.office.search import Query
from shared.storage.read_cache import cached_reads
from tests.integration.registers import desks
from tests.integration.registers.desks import OTHER_TOWN, TOWN
from tests.support.contexts import make_context
from tests.support.database_commands import record_commands


def test_staff_find_their_plan_items_without_a_query_per_row(app, store, clock, mongo_uri):
    desks.add_organisations(store.database)
    coordinator = desks.add_person(store.database, "coordinator", TOWN, "coordinator")
    neighbour = desks.add_person(store.database, "neighbour", OTHER_TOWN, "coordinator")
    schema = schemas.input_schema("sample", TASKS.input_fields)
    with record_commands(mongo_uri, store.database.name, "registers") as (database, commands):
        context = make_context(Store(database, desks.KEYS), clock, RegistersSettings())
        for number in range(7):
            values = {"title": f"普法宣传{number}", "organisation_id": TOWN, "year": 2026}
            months = {"first_month": 3, "last_month": 3}
            CaseRepository(TASKS, context).create(schema.load(values | months), by=coordinator)

        def search(word, user=coordinator):
            commands.names.clear()
            with app.test_request_context(), cached_reads():
                return find(Query(word), user, context=context), len(commands.names)

        search("普法")  # fills the cache
        [one], commands_for_one = search("宣传 3")
        [many], commands_for_many = search("普法")
        assert (one["kind"], one["hits"][0]["title"]) == ("plan_items", "普法宣传3")
        assert (len(many["hits"]), many["has_more"]) == (5, True)
        assert commands_for_one == commands_for_many <= 15
        assert search("0421")[1] <= 24, "a number that no case has needs no policy"
        assert search("普法", neighbour)[0] == []
