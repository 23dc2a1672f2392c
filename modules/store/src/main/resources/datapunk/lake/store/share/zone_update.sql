-- $3 to $5 are for a home that has no row yet. Of $6 to $10, a null changes nothing.
-- With $12, the name that was read, no row is returned if a field to change no longer has the value that was read.
insert into privacy_zone as z (shard_key, id, lon, lat, radius, name, enabled, home)
values ($1, $2, $3, $4, coalesce($9::int, $5::int), coalesce($6::text, ''), coalesce($10::boolean, true), $11)
on conflict (shard_key, id) do update
set name = coalesce($6, z.name), lon = coalesce($7, z.lon), lat = coalesce($8, z.lat),
    radius = coalesce($9, z.radius), enabled = coalesce($10, z.enabled)
where $12::text is null
   or ($6 is null or z.name = $12) and ($7 is null or (z.lon, z.lat) = ($3, $4)) and ($9 is null or z.radius = $5)
returning id
