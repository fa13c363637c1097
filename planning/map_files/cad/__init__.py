"""The reader of CAD plans in DXF."""
