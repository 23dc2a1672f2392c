-- Only 0fbe4160 has read exports with version 3 of the masking rules.
select from import i
join import_file l on l.shard_key = i.shard_key and l.import_id = i.replaces
join reading r on r.shard_key = l.shard_key and r.id = l.reading_id and r.format = 'lake-export' and r.masking = 3
where i.shard_key = ? and i.id = ?
limit 1
