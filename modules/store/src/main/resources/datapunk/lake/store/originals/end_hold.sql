-- The row stays, so that an original without an import is deleted later.
update original_lock set until = now()
where place = ? and key in (select unnest(?::text[])) and not deleting
