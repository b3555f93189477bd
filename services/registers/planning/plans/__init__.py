"""The work plan (工作计划): its text, items, targets, assignment and assessment.

A plan covers a *span*: one year, or several (五年规划). Its organisation is its *home*.

A *plan item* (``task`` in storage) is one piece of an organisation's work, with numeric *targets*.
A target's *measure* is *counted* from the item's activities, such as sessions, or else a figure of
the whole organisation: an indicator, or a *recorded* one such as its hours. A *tie* is the choice
of a measure for a number in the plan's words.
Assigning an item to a lower organisation creates a linked item there, an *assignment*. An annual
item can be part of a *long-term item*, which belongs to a plan of several years. An item's
*chapter* is the heading of its outermost section.

The text is a list of *blocks*: headings, paragraphs and tables. A block's *marker* is its
numbering, and its *level* is 1 for the outermost sections and 0 for unnumbered text. A *run-in*
block continues the paragraph before it: （一）加强培训。全年举办10期。 is a heading with the marker
（一）, followed by run-in prose. A *schedule* line only names a time, such as 3月：, and dates the
work below it.

Importing a pasted text or a Word file takes three steps:

- The reader turns it into an *outline*: blocks, with the items and targets that it *proposes*.
- The user reviews these as a *draft*. A *repair* is one correction, such as splitting an item. A
  file may have several *parts*, such as last year's review and this year's plan, and only the
  *chosen range* of blocks is reviewed. A *position* is an offset in the text without its white
  space.
- The user's *decisions* say which proposals are saved.
"""
