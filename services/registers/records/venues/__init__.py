"""Venues (阵地): women's centres, shelters and the other types, including an office's own.

A *venue* is a permanent site for activities. Stored data and URLs call it a "place". Its *keeper*
is the person in charge. A shelter's address and coordinates are *withheld*: they are never stored,
so that nothing can disclose them.
"""
