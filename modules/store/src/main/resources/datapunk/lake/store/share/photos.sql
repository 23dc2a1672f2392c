-- The photos of the local days $2 to $3 that have one of the items $4, or all of them. A stored time is less than two
-- days from a photo's local time. $5: whether to tell the pictures of chats.
select p.id, p.t, d.day, p.zone, p.lon, p.lat, p.inferred, p.file_stored, p.file_id, p.width, p.height, p.rotated, i.items,
       $5::boolean and exists (
           select from unnest(i.items) part
           where exists (select from chat_file f where f.shard_key = $1 and f.id = part offset 0)
              or part in (select id from importing_chat_files($1, '{media}'))) as is_from_chat
from photo p
cross join lateral (select coalesce(p.day, floor(p.t::float8 / 86400000)::int) as day) d
cross join lateral (
    select p.id || array(select id from photo_part where shard_key = p.shard_key and photo_id = p.id) as items) i
where p.shard_key = $1 and p.stored between ($2::int - 2) * 86400000::bigint and ($3::int + 3) * 86400000::bigint
  and d.day between $2 and $3 and p.type like 'image/%' and p.file_id is not null
  and ($4::uuid[] is null or i.items && $4)
order by p.t, p.id
