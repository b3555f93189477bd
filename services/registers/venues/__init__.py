"""Venues (阵地): women's homes, children's homes and service stations.

A *venue* is a permanent site for activities. Stored data and URLs call it a *place*.
"""
