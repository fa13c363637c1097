"""How much does the exact search save?"""
