select first_day, last_day, name from imported_trips($1)
