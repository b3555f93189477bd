"""What a person may open or change of other people's data, in any service, and handing it over.

A power is a role, leading a team, a guardian link, or a kind that another service declares. It
stays with a profile that is merged, until whoever could grant it grants it again.
"""
