select code, n from stored_counts($1) where n > 0
