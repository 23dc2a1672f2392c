-- The hidden items that may name people, without their texts. $2, $3: the ID and start of the previous item.
-- A photo is listed once, with the people of all its files and sidecars.
select row_number() over (order by i.id, i.t) as n, item_day_of(i.t) as day, i.*
from (
    select distinct on (i.id, i.t) i.stream, i.t, i.id, i.payload, i.t_start, i.t_end, null::geometry as geom, i.title,
           null::text as body, coalesce(photo.people, i.people) as people, null::text[] as links, i.attributes
    from hidden_item i
    join stream s on s.shard_key = $1 and s.id = i.stream and s.kind in ('message', 'chat', 'call', 'event', 'media', 'contact')
    cross join lateral (
        select array_agg(distinct person) as people, min(o.id::text) as first
        from removed_item own
        join removed_item r on r.entry = own.entry and r.shard_key = $1 and not r.attached
        cross join lateral (select id, people from hidden_item where id = r.id and shard_key = $1 and stream = r.stream offset 0) o
        cross join unnest(o.people) person
        where s.kind = 'media' and own.shard_key = $1 and own.id = i.id and own.stream = i.stream
          and (own.any_time or own.t = i.t) and not own.attached) photo
    where i.shard_key = $1 and i.id >= $2::uuid and (i.id, i.t) > ($2::uuid, $3::timestamptz) and i.replaced_by is null
      and (i.people is not null or s.kind = 'contact') and coalesce(photo.first = i.id::text, true)
    order by i.id, i.t, i.stated desc
    limit 2000) i
