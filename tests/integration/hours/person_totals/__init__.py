"""Tests of hours by person."""
