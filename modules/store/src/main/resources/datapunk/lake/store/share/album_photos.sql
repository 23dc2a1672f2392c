-- The photos and videos of the album $2 that have one of the items $3, or all of them. $4 to $5: their stored times;
-- $6: the ID of the only one that is wanted. Each comes with the position of the stay at its time.
with filed as materialized (
    select * from photo p
    where p.shard_key = $1 and p.stored between $4 and $5 and ($6::uuid is null or p.id = $6)
      and $2 = any (p.folders) and p.type not like 'audio/%'
      -- The table of photos can lag behind hiding and deleting.
      and not exists (select from removed_item r where r.shard_key = $1 and r.id in (p.id, p.file_id) offset 0)
)
select p.id, p.type, p.lon, p.lat, p.file_stored, p.file_id, p.width, p.height, p.rotated, i.items,
       coalesce(d.t, p.stored) as t,
       case when d.t is not null then coalesce(p.day, floor(d.t::float8 / 86400000)::int) end as day,
       s.lon as stay_lon, s.lat as stay_lat,
       exists (
           select from unnest(i.items) part
           where exists (select from chat_file f where f.shard_key = $1 and f.id = part offset 0)
              or part in (select id from importing_chat_files($1, '{media}'))) as is_from_chat
from filed p
cross join lateral (select case when p.stored < 9223372036854775807 then p.t end as t) d
cross join lateral (
    select p.id || array(select id from photo_part where shard_key = p.shard_key and photo_id = p.id) as items offset 0) i
left join lateral (
    select * from stay where shard_key = $1 and t_start <= to_timestamp(d.t / 1000.0) order by t_start desc limit 1
) s on s.t_end >= to_timestamp(d.t / 1000.0)
where $3::uuid[] is null or i.items && $3
order by d.t nulls last, p.title, p.id
