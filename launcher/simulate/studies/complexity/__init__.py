"""How long do the engines take, and how does that grow (Thesis tables 1 to 3)?"""
