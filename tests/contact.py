"""How a staged scene judges contact. A share of the time varies with the seed, so it belongs to the measurements."""

HOLDS_S = 1.0


def ends_in_contact(figures, person=None):
    """Whether true links have joined a person, or else all persons, to the base station in a mission's last second."""
    own = figures if person is None else figures.persons[person]
    from_s = figures.duration_s - HOLDS_S
    is_made = own.chain_made_s is not None and own.chain_made_s < from_s
    return is_made and all(one.at_s + one.lasted_s < from_s for one in own.chain_breaks)
