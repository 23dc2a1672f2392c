-- A row if any other reading than these states something.
select from support where shard_key = ? and reading_id <> all (?) limit 1
