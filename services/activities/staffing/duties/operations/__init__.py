"""Use cases of duties: the record, its days, its people and the draft of a month."""
