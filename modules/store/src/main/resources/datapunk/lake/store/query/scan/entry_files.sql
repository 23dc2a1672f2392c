-- The files and journals that state an item. A bit of their support says so, at the place of the item in the order of its day.
-- $1: shard; $2: id; $3: its start.
with stated as (
    select i.stream, i.t, i.id, i.payload,
           case when isfinite(i.t) then floor(extract(epoch from i.t) / 86400)::int else -2147483648 end as day
    from stream s
    join item i on i.shard_key = $1 and i.stream = s.id and i.t in ($3::timestamptz, '-infinity') and i.id = $2::uuid
    where s.shard_key = $1
), places as (
    select stated.*, (
        select count(*)
        from stored_item b
        where b.shard_key = $1 and b.stream = stated.stream
          and (b.t, b.id, b.payload) < (stated.t, stated.id, stated.payload)
          and b.t >= case when isfinite(stated.t) then to_timestamp(stated.day * 86400.0) else '-infinity' end)::int as place
    from stated
)
select distinct coalesce(f.path, d.name || ', ' || j.day)
from places p
join support s on s.shard_key = $1 and s.stream = p.stream and s.day = p.day
left join reading r on r.shard_key = $1 and r.id = s.reading_id
left join import_file f on f.shard_key = $1 and f.content = r.content
left join journal j on j.shard_key = $1 and j.id = s.reading_id
left join live_device d on d.shard_key = $1 and d.id = j.device
where (f.path is not null or d.id is not null)
  and (s.members is null or p.place < length(s.members) * 8 and get_bit(s.members, p.place) = 1)
order by 1
