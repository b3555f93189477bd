"""The system status page and its banner, and the confirmations that its checks ask for."""
