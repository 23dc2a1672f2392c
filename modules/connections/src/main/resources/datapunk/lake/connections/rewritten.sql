-- The key of the file that has replaced an original, after deleted data was taken out of it.
select key from kept_originals(?) where entry ->> 'identity' = ? limit 1
