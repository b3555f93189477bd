"""The pipeline that every import of a spreadsheet goes through.

``extraction`` reads a file into rows, ``validation`` checks them and ``review`` shows the result.
``jobs`` queues the work and ``processing`` runs it. A service adds an import by subclassing
``base.BaseImporter``; ``importer`` says in which order its methods are called.

All importers share these terms:

- A *job* is one upload, made for one organisation. Its file means the same on a page, by the API
  and by the command.
- A *preview* is a checked job that awaits confirmation, and its *review* the page that shows it.
- A *layout* is one table of the file, and a *heading* is one of its columns.
- A *field* is a column's meaning, such as "name". The field "" leaves the column unused.
- A *caption* is the sheet's name, a title or a section title.
- *Choices* are the uploader's corrections. A heading is *chosen* if the uploader has picked its
  field, and *declared* if the import lists it.
- A *question* blocks the file, or some rows, until it is answered. The file is then read again.
- A *proposal* is a guess that is already applied. Nothing is imported until it is confirmed.
- An *offer* is one checkbox (``Tick``) in the proposal that collects the smaller guesses.
"""
