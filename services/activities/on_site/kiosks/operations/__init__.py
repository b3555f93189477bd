"""Use cases: setting up kiosks, issuing kiosk codes and recording scans."""
