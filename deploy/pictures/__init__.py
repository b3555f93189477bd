"""Generate the project's diagrams, illustrations and screenshots."""
