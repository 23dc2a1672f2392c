-- The number of records of each kind. A photo counts once with all its files, unless they are still being grouped.
select kind, n, albums
from (
    select s.kind,
           case when s.kind = 'media' and exists (select from photo_part where shard_key = $1)
                then (select count(*) from photo where shard_key = $1)
                else sum(d.keys)::bigint end as n,
           coalesce(sum(d.keys) filter (where s.kind = 'memory' and s.feed in ('google.photos', 'icloud.photos')), 0)::bigint as albums
    from stream s
    join (select stream, sum(keys) as keys from item_day where shard_key = $1 and keys > 0 group by stream
          union all
          select stream, sum(keys) from series where shard_key = $1 group by stream) d on d.stream = s.id
    where s.shard_key = $1
    group by s.kind
    -- Without this, the condition below would count the photos a second time.
    offset 0
) k
where n > 0
order by kind
