-- The sleep records that start between $2 and $3, in order: start and end in milliseconds, title and feed. Fitbit's also
-- have their night, whether they are a stage of it, whether their time is wall-clock time, their offset from UTC in
-- minutes, and their minutes of sleep. A live device's summary of a night has these minutes too.
select (date_part('epoch', i.t) * 1000)::bigint, (date_part('epoch', i.t_end) * 1000)::bigint, coalesce(i.title, ''),
       s.feed, coalesce(i.parent, i.id), i.parent is not null, f.is_wall_clock, f.utc_offset, f.asleep
from stream s
join item i on i.shard_key = $1 and i.stream = s.id and i.t >= $2::timestamptz and i.t < $3::timestamptz
left join lateral (
    select coalesce(i.attributes ? 'utcAssumed', false) as is_wall_clock,
           jsonb_path_query_first(i.attributes, '$.utcOffsetMinutes ? (@ >= -1080 && @ <= 1080)')::float8 as utc_offset,
           jsonb_path_query_first(coalesce(i.attributes -> 'minutesAsleep', i.attributes -> 'minutes_asleep'),
                                  '$ ? (@ > 0 && @ < 100000)')::float8 as asleep
    where s.feed like 'fitbit%' or s.feed like 'live.%'
) f on true
where s.shard_key = $1 and s.kind = 'sleep' and i.t_end > i.t
  and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
order by i.t, i.t_end
