"""Generate the event reference, build the manual's site and check the evidence that it cites."""
