"""The registers service: the office's plans, records, statistics and reports.

Most records are *cases*: office records with a form and a status workflow (see ``shared.cases``).
Statistics are counted from *fact rows*, which this service derives from its own cases and from the
events of the other services. Each feature's ``__init__.py`` defines its own terms.

``wsgi`` serves the blueprints of ``routes``. ``worker`` runs the event handlers of ``consumers``
and the scheduled ``jobs``, and starts ``archiver``. The ``store`` package gives access to MongoDB.

The features are in these groups, each of which imports only those before it.

``core``:

- ``figures``: fact rows, indicators, and the privacy rules for showing their values.
- ``documents``: tables and official papers as Word files, Excel files and printable pages.
- ``case_forms``: the storage, options and per-organisation forms that all cases share.
- ``replicas``: local copies of people, organisations and teams.

``planning``:

- ``plans``: the work plan (工作计划), with its text, items, targets and assignments.
- ``monitoring``: the yearly values and targets of a plan of several years (两规).

``records``:

- ``projects``: projects, their budgets and expenses, and calls for proposals.
- ``venues``: women's centres, shelters and other permanent sites (阵地).
- ``committee``: committee members and delegates (执委、妇女代表), and their terms.
- ``awards``: award rounds, nominations, public notice and certificates.
- ``custom_registers``: registers whose columns an office defines itself.

``casework``:

- ``rights_desk``: help requests and incidents, and the desks (权益岗) that handle them.
- ``families``: families in need, with their pairings, visits and gifts.

``reporting``:

- ``notices_and_returns``: notices to lower organisations, and their answers (报送).
- ``work_reports``: the annual or half-year report, written from the statistics.
- ``overview``: the overview page, and the figures on Today and on a team's page.
- ``logbooks``: the built-in registers (台账), which are tables of a period's records.

``workspace``:

- ``today``: this service's tasks on Today, the office's list of things to do.
- ``reminders``: messages about unscheduled plan items, deadlines and unused venues.
- ``work_handovers``: passing a cadre's desk seats and records to her successor.
- ``search``: this service's results in the office search.
- ``import_export``: spreadsheet imports and exports of this service's records.
- ``annual_archives``: the office's package of the annual archive.
- ``case_catalogue``: the list of all case types, with their indexes, upkeep and retention.
"""
