"""Find the volunteer that a piece of text names, without guessing.

``lists.split_people`` cuts a pasted list into lines, ``details.parse_person`` reads one line, and
``matching.match_person`` compares it with records, which ``directory.Directory`` finds in a
service's ``people`` collection. An import builds ``PersonDetails`` from its columns instead.
``matching.decide`` says whether the line means a known woman or a new one, or needs a question.
``similar_names.SimilarNames`` finds the people to offer for a misspelt name or a nickname.
"""
