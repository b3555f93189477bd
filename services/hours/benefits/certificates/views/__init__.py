"""List certificates, render them as PDFs and verify them offline."""
