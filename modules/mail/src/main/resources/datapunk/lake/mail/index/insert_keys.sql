insert into mail_key (shard_key, key, thread)
select ?, * from unnest(?::bigint[], ?::bigint[]) order by 2
