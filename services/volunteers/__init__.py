"""The volunteers service: people, their accounts and roles, organisations and teams.

Each feature is a package. To follow a new volunteer, read ``registration``, then ``people``.

The ``store`` package gives the features their database access. ``wsgi`` serves the ``routes``, and
``worker`` runs the event ``consumers`` and the periodic ``jobs``.

The features are in these groups, each of which imports only those before it.

``core``:

- ``records``: the stored volunteer, organisation and team records that all features use.
- ``people``: a volunteer's identity, status and qualifications, and the log of who read them.
- ``registration``: registering oneself, or being entered by a coordinator or an organiser.
- ``accounts``: signing in, passwords, sessions, two-step verification and password recovery.
- ``sms_budget``: dividing the daily limit of SMS codes between branches.
- ``roles``: granting, revoking and auditing staff roles.
- ``organisations``: the tree of cities, counties, towns, villages, grids and units.
- ``teams``: volunteer teams, with their leaders and members.
- ``directory``: filtering volunteers, and exporting, messaging or inviting the result.
- ``star_ratings``: the stars that the directory shows and filters by

``staff``:

- ``account_access``: the page on which a user sees and ends her sessions.
- ``staff_invitations``: inviting a colleague by a single-use link that carries a role.
- ``powers``: listing and handing over a person's access to other people's data, in any service.
- ``api_keys``: keys with which other programs call the API.

``membership``:

- ``profiles``: viewing and correcting a profile, as its owner or as a coordinator.
- ``listed_people``: confirming on-site entries, and adding adulthood and ID numbers to lists.
- ``office_notes``: a note on a volunteer that only coordinators can read.
- ``duplicates``: finding and merging two records of one person, and undoing a merge.
- ``privacy``: downloading one's data, deleting an account and recording a death.
- ``identity_tickets``: releasing ID numbers for a hand-over or a certificate.
- ``account_invitations``: inviting a volunteer whom staff entered to set a password.
- ``claims``: letting a volunteer who registers take over the record that staff entered for her.
- ``reorganisation``: moving volunteers, teams and roles when an organisation moves or merges.
- ``records_holds``: the second person or waiting period before confidential records follow.

``imports``:

- ``import_export``: spreadsheets of organisations, volunteers, teams and qualifications.
- ``import_undo``: undoing those imports.
- ``earlier_hours``: importing and approving hours that were served before Kindhours.

``workspace``:

- ``work_handovers``: handing all of a cadre's work to her successor, by such an invitation.
- ``search``: the office's search for people, teams and organisations.
- ``today``: this service's tasks on the Today page, and the checklist for an office's first day.
- ``site``: the first set-up, and the site's name, logo and texts.
- ``branches``: a branch's own site settings and its share of SMS codes.
- ``secrets_file``: the download of the installation's encrypted secrets.
"""
