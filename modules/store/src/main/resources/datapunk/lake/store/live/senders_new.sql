select count(*) from (select unnest(?::bigint[]) except select id from device where shard_key = ?) unknown
