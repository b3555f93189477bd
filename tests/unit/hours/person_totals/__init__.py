"""Tests of the periods, groups and page breaks of hours by person."""
