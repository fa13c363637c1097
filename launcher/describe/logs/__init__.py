"""Reads logs that other people's kits and spreadsheets have written.

Start with :mod:`launcher.describe.logs.csv_columns`.
"""
