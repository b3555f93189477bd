"""Divide the site's daily limit of SMS codes into shares, and count the codes sent.

A branch has a *share* if the top administrator gave it one, or if it is one of several counties.
Everybody else uses the *common* share. Alerts and notices are no codes, and are not counted.
"""
