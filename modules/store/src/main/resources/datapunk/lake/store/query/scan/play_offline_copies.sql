-- The records of Spotify's account data from $2 to $3 that repeat an offline play: the time in milliseconds and the ID.
select mail_millis(t), id from offline_copies($1, $2, $3)
