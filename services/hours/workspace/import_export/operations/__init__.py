"""Use cases for exporting hours, training and honours, and the columns that imports share."""
