"""How does a user try one ranging kit, without a mission?"""
