-- Keeps a re-read from starting with the former files.
select from import where shard_key = ? and given @> '[{"kept": true}]' and status <> 'undone' order by id for no key update
