"""Certificates, honours and rewards for a volunteer's hours."""
