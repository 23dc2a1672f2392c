-- The number of records of each kind. A photo counts once with all its files, unless they are still being grouped.
select kind, n
from (
    select s.kind,
           case when s.kind = 'media' and exists (select from photo_part where shard_key = $1)
                then (select count(*) from photo where shard_key = $1)
                else sum(d.keys) end as n
    from stream s
    join (select stream, keys from item_day where shard_key = $1 and keys > 0
          union all
          select stream, keys from series where shard_key = $1) d on d.stream = s.id
    where s.shard_key = $1
    group by s.kind
) k
where n > 0
order by kind
