"""Undo the imports of people, teams, qualifications and organisations; see shared/imports/undo.

Teams and organisations are deleted. A person leaves a blank record that counts nowhere, like a
deleted account's, except that a file may add her again.
"""
