"""How soon do ranges tell where a target is (Thesis §2.5)?"""
