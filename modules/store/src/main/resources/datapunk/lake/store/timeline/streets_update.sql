-- Returns a row for each street that changes. A place keeps its street if the maps no longer have one.
with found as (
    select p.shard_key, lon, lat, p.street as before, coalesce(nullif(n.street, ''), p.street) as street
    from unnest(?::int[], ?::int[], ?::text[]) n (lon, lat, street)
    join place p using (lon, lat)
    where p.shard_key = ?
), updated as (
    update place p set street = f.street, street_maps = ?
    from found f
    where (p.shard_key, p.lon, p.lat) = (f.shard_key, f.lon, f.lat)
)
select from found where street <> before
