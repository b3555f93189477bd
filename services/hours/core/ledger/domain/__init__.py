"""The pure rules that turn stints into journals."""
