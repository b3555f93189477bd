"""The commands and configuration that install, run, back up and verify Kindhours."""
