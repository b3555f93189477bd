"""Hand all of a cadre's work to her successor (工作交接).

A hand-over is a staff invitation with a ``hand_over`` part. The *predecessor* is the cadre who
leaves, and the *sender* is she or a superior. The *successor* is chosen from the directory, or is
whoever uses the invitation's link. If the sender could not grant the roles, as when a town's
coordinator hands over her own, an *approver* above her must agree after the successor has.

Nothing changes before that. Then one transaction moves the roles and teams, and publishes
``WorkHandedOver``, on which the other services move their records.
"""
