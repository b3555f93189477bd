"""Read, approve and publish imports of earlier hours."""
