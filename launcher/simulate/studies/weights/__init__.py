"""How are the weights of links distributed (Thesis §3.3.1)?"""
