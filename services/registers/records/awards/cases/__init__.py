"""The case types of rounds, nominations and objections."""
