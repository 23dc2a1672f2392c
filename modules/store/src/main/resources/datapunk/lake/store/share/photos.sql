-- The photos of the local days $2 to $3 that have one of the items $4, or all of them. A stored time is less than two
-- days from a photo's local time.
select p.id, p.t, d.day, p.zone, p.lon, p.lat, p.inferred, p.file_stored, p.file_id, p.width, p.height, p.rotated, i.items
from photo p
cross join lateral (select coalesce(p.day, floor(p.t::float8 / 86400000)::int) as day) d
cross join lateral (
    select p.id || array(select id from photo_part where shard_key = p.shard_key and photo_id = p.id) as items) i
where p.shard_key = $1 and p.stored between ($2::int - 2) * 86400000::bigint and ($3::int + 3) * 86400000::bigint
  and d.day between $2 and $3 and p.type like 'image/%' and p.file_id is not null
  and ($4::uuid[] is null or i.items && $4)
order by p.t, p.id
