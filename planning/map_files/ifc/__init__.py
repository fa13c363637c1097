"""The reader of building models in IFC, which finds their storeys, stairs and lifts."""
