select id, status from import where shard_key = ? and id in (select import_family(?, ?)) order by id for update
