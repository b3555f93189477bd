"""Families in need (困难家庭), with their pairings, visits and gifts. All are confidential.

A *pairing* (结对) assigns a volunteer or a team to visit a family or a village regularly. A *pause*
bars a volunteer from all home visits after an allegation.
"""
