"""The work report: an organisation's annual or half-year summary, written from its statistics.

It is edited, then submitted to the parent organisations. In ``domain``, ``yearly`` defines the
figures, ``prose`` words them, ``draft`` assembles the paragraphs, and ``pieces`` is text whose
figures follow the records.

- A *sentence* is a template such as ``held``, with a *clause* for each of its figures, which are
  named like ``held.sessions``. A *paragraph* words one or more sentences at length.
- Text is a list of *pieces*: literal strings, and references to *live* figures, which get their
  current values when the text is rendered. A *fact* is such a figure's value with its labels and
  source. *Guests* are the people whom an activity reached.
- A *topic* is a sentence that can share a paragraph, and a *theme* is a field of work, which joins
  topics or plan items.
- The *material* is what the text describes: plan items, projects, honours and activities. An
  activity's *owners* are the plan items and projects that it counts towards, and a *highlight* is
  one that a paragraph names as an example.
- A *former* plan item or project has left the report, but edited text still refers to it.
"""
