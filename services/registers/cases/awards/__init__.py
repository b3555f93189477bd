"""Awards (评选表彰): rounds, their nominations, public notices and confidential objections."""
