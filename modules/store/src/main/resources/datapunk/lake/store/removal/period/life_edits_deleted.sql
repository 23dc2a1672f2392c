-- A title may say where the user was, so a trip whose days are all deleted loses it. An edit of a home goes if all
-- its days are in the period, or all stays within about 100 m of its position. The stays have not been updated yet.
with period as (
    select ?::int as shard, to_timestamp(?) as begins, to_timestamp(?) as ends,
        daterange(?::date, ?::date, '[]') as days
), edit as (
    select c.id, c.value ->> 'kind' as kind,
        (c.value ->> 'lon')::float8 as lon, (c.value ->> 'lat')::float8 as lat,
        daterange((c.value ->> 'first_day')::date, (c.value ->> 'last_day')::date, '[]') as days
    from period p join correction c on c.shard_key = p.shard
    where c.value ->> 'kind' in ('set-home', 'dismiss-home', 'name-trip', 'add-trip')
), untitled as (
    update correction c set value = c.value - 'name'
    from period p, edit e
    where c.shard_key = p.shard and c.id = e.id and e.kind = 'add-trip' and e.days <@ p.days
)
delete from correction c
using period p, edit e
where c.shard_key = p.shard and c.id = e.id and case e.kind
    when 'add-trip' then false
    when 'name-trip' then e.days <@ p.days
    else e.days <@ p.days or (
        select bool_and(s.t_start >= p.begins - interval '10 minutes' and s.t_end <= p.ends + interval '10 minutes')
        from stay s
        where s.shard_key = p.shard and abs(s.lat / 1e7 - e.lat) < 0.0009
            and abs(s.lon / 1e7 - e.lon) * cosd(e.lat) < 0.0009)
end
