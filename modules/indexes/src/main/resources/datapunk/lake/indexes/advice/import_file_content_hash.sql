-- As in the query for the source files of an entry.
select f.path from (select shard_key, content from import_file where shard_key = %d limit 1) sample,
    lateral (select path from import_file where shard_key = sample.shard_key and content = sample.content offset 0) f
