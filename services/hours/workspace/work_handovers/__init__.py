"""Pass a departing cadre's name and number on certificates and forms to her successor."""
