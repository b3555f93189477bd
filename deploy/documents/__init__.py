"""Generate docs/events.md and docs/asyncapi.json from the event contracts and catalogue."""
