"""Control laws that move a robot to where its ranges tell most about the target.

Start with :mod:`estimation.control.look_ahead`; :mod:`estimation.control.information_control` has the thesis' law.
"""
