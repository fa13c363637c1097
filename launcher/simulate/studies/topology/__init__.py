"""What does an auction of the next tree cost, compared with the optimum?"""
