-- The first and last instant of each kind of health data, in milliseconds, without other people's devices.
-- Calendar days are not included; see vital_totals.
with own as (
    select s.id, s.kind from stream s
    where s.shard_key = $1 and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
)
select e.kind, min(e.first), max(e.last)
from (select s.kind,
             (select b.day * 86400000::bigint + b.t[1] from series b
              where b.shard_key = $1 and b.stream = s.id order by b.day, b.part limit 1) as first,
             (select b.day * 86400000::bigint + b.t[b.n] from series b
              where b.shard_key = $1 and b.stream = s.id order by b.day desc, b.part desc limit 1) as last
      from own s
      where s.kind = any ($2)
      union all
      select s.kind,
             (select (extract(epoch from i.t) * 1000)::bigint from item i
              where i.shard_key = $1 and i.stream = s.id and i.t > '-infinity' order by i.t limit 1),
             (select (extract(epoch from case s.kind when 'sleep' then coalesce(i.t_end, i.t) else i.t end) * 1000)::bigint
              from item i
              where i.shard_key = $1 and i.stream = s.id and i.t > '-infinity' order by i.t desc limit 1)
      from own s
      where s.kind in ('sleep', 'workout')) e
where e.first is not null
group by e.kind
