-- The parts of photos and the albums that are stored in a period.
with asked as (
    select ?::int as shard, ?::bigint as first, ?::bigint as last
)
select stored, id from asked a join photo_part on shard_key = a.shard and stored between a.first and a.last
union all
select mail_millis(i.t), i.id
from asked a
join stream s on s.shard_key = a.shard and s.kind = 'memory' and s.feed = 'google.photos'
join item i on i.shard_key = a.shard and i.stream = s.id and i.t between mail_time(a.first) and mail_time(a.last)
