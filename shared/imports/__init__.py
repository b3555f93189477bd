"""The pipeline that every import of a spreadsheet goes through.

``extraction`` reads a file into rows, ``validation`` checks them and ``review`` shows the result.
``jobs`` queues the work and ``processing`` runs it. A service adds an import by subclassing
``base.BaseImporter``.
"""
