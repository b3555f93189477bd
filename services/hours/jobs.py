"""Scheduled jobs of the hours service.

``Job(name, seconds, work)`` runs every ``seconds`` while the service is writing records, and
otherwise every ``rest`` seconds. Jobs pause while the server's clock is in doubt, unless they have
``on_any_clock``. See shared/background/jobs.py, and following.py there for ``feed.follow``.
"""

from services.hours.benefits.certificates.operations.issuers import renew_signing_keys
from services.hours.benefits.rewards.operations.reservations import expire_reservations
from services.hours.context import Context
from services.hours.core.crediting.operations.holding import release_held_hours
from services.hours.core.profile_merges.operations.moves import move_leftovers
from services.hours.core.time_credits.operations.expiry import expire_minutes
from services.hours.oversight.anomalies.operations import detect
from services.hours.oversight.corrections.operations.submissions import clear_proofs, encrypt_proofs
from services.hours.oversight.deadlines.operations import remind_of_deadlines
from services.hours.oversight.ledger_audit.operations import seal_books
from services.hours.oversight.public_notices.operations import finalise_notices, open_new_notices
from services.hours.oversight.rule_simulations.operations.recount import recount_by_rules
from services.hours.store import areas
from services.hours.store.inventory import INVENTORY
from services.hours.workspace.import_export.cases import import_records
from shared.background.following import ANY_FIELD, ChangeFeed
from shared.background.jobs import Job
from shared.contracts.hours_usage import HoursUsageChanged
from shared.replicas import usage
from shared.replicas.moves import MoveSweep, follow_moves

_HOLD_SOURCES = dict.fromkeys(("unidentified", "rules", "people", "organisations"), ANY_FIELD)


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    database = context.store.database
    feed = ChangeFeed(database, lambda: context.today)

    def publish_usage() -> None:
        usage.publish_usage(
            database, areas.find_users(database), HoursUsageChanged, context.clock()
        )

    follow_usage = feed.follow(areas.SOURCES, publish_usage)
    follow_holds = feed.follow(_HOLD_SOURCES, lambda: release_held_hours(context=context))
    return (
        Job("publish_usage", usage.PUBLISH_SECONDS, follow_usage, rest=600, on_any_clock=True),
        Job("list_credits", 5, lambda: open_new_notices(context=context), on_any_clock=True),
        Job("count_journals", 5, context.store.counts.catch_up, rest=60, on_any_clock=True),
        Job("settle_notices", 5, lambda: finalise_notices(context=context)),
        Job("remind_of_duties", 600, lambda: remind_of_deadlines(context=context)),
        Job(
            "publish_counting_rules",
            10,
            lambda: context.store.rules.publish_changes(context.clock()),
            rest=600,
            on_any_clock=True,
        ),
        Job("detect", 60, lambda: detect(context=context, limits=context.settings.limits)),
        Job("clear_proofs", 600, lambda: clear_proofs(context=context)),
        Job("seal_proofs", 60, lambda: encrypt_proofs(context=context), on_any_clock=True),
        Job("expire_reservations", 60, lambda: expire_reservations(context=context)),
        Job("recount_by_rules", 1, lambda: recount_by_rules(context=context)),
        Job(
            "renew_signing_keys",
            300,
            lambda: renew_signing_keys(store=context.store),
            on_any_clock=True,
        ),
        Job(
            "follow_moves",
            30,
            MoveSweep(
                context.store.database, lambda: follow_moves(context.store.database, INVENTORY)
            ),
            rest=600,
            on_any_clock=True,
        ),
        Job("move_leftovers", 600, lambda: move_leftovers(context=context), on_any_clock=True),
        Job("release_held_hours", 30, follow_holds, rest=60),
        Job("import_records", 2, lambda: import_records(context=context), rest=60),
        Job("seal_books", 300, lambda: seal_books(context=context)),
        Job("expire_minutes", 1_800, lambda: expire_minutes(context=context)),
    )
