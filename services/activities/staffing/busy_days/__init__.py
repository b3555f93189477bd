"""Tells the directory on which days each volunteer has a shift or leave."""
