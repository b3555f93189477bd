"""Hours by person: the table that an office signs and sends up each month.

Nothing is stored. The *scope* is "hosted" (the hours that an organisation and those below it
issued, as in every other total) or "members" (the hours of their volunteers, wherever served).

A *unit* is the organisation itself or one directly below it. A *guest* served here but belongs
elsewhere. A *paper* is a table in the caller's language, with its title, notes and signature lines.
"""
