"""The parts that the pages for a month and for one shift share."""
