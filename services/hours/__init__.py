"""The hours service: volunteer hours, time credits, certificates and rewards.

To follow a check-out, read ``core/consumers.py``, ``crediting`` and ``ledger``. The ``ledger``
package defines the terms that most features use: stint, journal, block and volume. *Order 67*
is China's regulation on volunteer service records and certificates.

The features are in these groups, each of which imports only those before it.

``core``:

- ``crediting``: turns attendance and home-visit events into ledger entries
- ``ledger``: the immutable double-entry record of minutes, and its balances
- ``rules``: each organisation's dated rules for counting minutes
- ``held_hours``: hours that wait for a witness, a confirmation or an ID number
- ``extra_hours``: approval of hours over the daily limit
- ``earlier_hours``: imported hours from before Kindhours
- ``profile_merges``: moves hours when duplicate volunteer profiles are merged
- ``time_credits``: spendable minutes, in wallets and a ledger of their own
- ``access``: who may read a volunteer's hours, and the log of those reads
- ``replicas``: local copies of volunteers, organisations, teams and activities
- ``page_components``: helpers and template macros for pages

``oversight``:

- ``corrections``: back-entries, correction requests and reversals
- ``public_notices``: the period in which members can object to credited hours
- ``anomalies``: detection and review of suspicious hours
- ``rule_simulations``: who would gain or lose past hours under other rules
- ``ledger_audit``: daily seals, verification and rebuilding of balances
- ``organisation_transfers``: moves records between organisations, also in a merger
- ``deadlines``: statutory deadlines of pending tasks, and reminders
- ``working_days``: the calendar by which deadlines run

``benefits``:

- ``certificates``: issuing, verifying and revoking certificates of service
- ``certificate_printing``: certificates that a coordinator prints at the counter
- ``recognition``: star ratings, honours, training records and evaluations
- ``commendations``: one honour for several volunteers, and certificates of honours and stars
- ``rewards``: rewards that volunteers redeem with time credits

``reporting``:

- ``statements``: a volunteer's total and entries
- ``year_review``: a volunteer's year, with a card to share
- ``statistics``: totals by month, organisation and kind
- ``person_totals``: the monthly table of hours by person
- ``outstanding``: the batches that a period's figures still lack, and reminders to record
- ``reports``: the annual report, and the export to the national system
- ``handovers``: hours in another platform's own template

``workspace``:

- ``import_export``: imports of honours and training, and exports with hours
- ``today``: this service's tasks on Today, and the first-day checklist
- ``work_handovers``: a successor's name and number on certificates and forms
- ``search``: the office search for certificates
- ``health``: the system status page

Outside the groups:

- ``store``: assembles the features' repositories
"""
