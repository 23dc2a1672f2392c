-- Takes the oldest rows up to a number, as many as make about 6 MB, which limits the memory.
with taken as (
    delete from tail
    where shard_key = %1$d and id = any (array(
        select id
        from (select id, sum(octet_length(data)) over (order by id) - octet_length(data) as before
              from tail where shard_key = %1$d and held is null and id <= %2$d) t
        where before < 6000000))
    returning id, data
)
select data from taken order by id
