update generation set gen = 7
