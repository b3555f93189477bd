"""The pure rules that turn claims into journals."""
