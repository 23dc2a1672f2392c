-- The values that sources report for whole calendar days ($2 to $3): kind, day and value. These are stored as the UTC
-- day with the same date. A zero means that the device was not worn.
select v.kind, floor(extract(epoch from i.t) / 86400)::int, max(v.value::float8 * v.factor)
from stream s
join item i on i.shard_key = $1 and i.stream = s.id and i.t >= $2::timestamptz and i.t < $3::timestamptz
join lateral (values
    ('google.fit.day', 'steps', i.attributes -> 'steps', 1::float8),
    ('google.fit.day', 'distance', i.attributes -> 'distanceMeters', 1),
    ('google.fit.day', 'total_energy', i.attributes -> 'energyKcal', 1),
    ('google.fit.day', 'heart_rate', i.attributes -> 'averageHeartRate', 1),
    ('samsung.health.day', 'steps',
     case i.title when 'Steps of the day' then i.attributes -> 'value'
                  when 'Pedometer day summary' then i.attributes -> 'step_count' end, 1),
    ('apple.health.day', 'active_energy', i.attributes -> 'activeEnergyBurned',
     case i.attributes ->> 'activeEnergyBurnedUnit' when 'kJ' then 1 / 4.184 else 1 end)
) v(feed, kind, value, factor) on v.feed = s.feed
where s.shard_key = $1 and s.kind = 'measure' and s.feed in ('google.fit.day', 'samsung.health.day', 'apple.health.day')
  and jsonb_typeof(v.value) = 'number' and v.value > '0' and v.value < '1e12'
group by 1, 2
