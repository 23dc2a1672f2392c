select distinct import_id from import_file
where shard_key = ? and reading_id = any (?) and status not in ('undone', 'replaced')
order by import_id
