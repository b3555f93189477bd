"""The wording of a report's paragraphs, with one module for each kind of sentence.

The templates state only what a record says: no praise, causes or promises. They follow the habits
of an office's own summary:

- Activities, duty days and courses are three counts, and are never added together.
- The office is the unspoken subject ("we" in English). Only another host is named.
- A figure is stated once, and one thing always has the same word.
- Completion rates and bookkeeping, such as imported hours, stay in the annexes.
"""
