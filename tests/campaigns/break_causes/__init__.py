"""Does a break of contact get the right cause from the peers' own records?"""
