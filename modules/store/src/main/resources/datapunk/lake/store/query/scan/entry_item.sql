-- An item with its whole text. $2: id; $3: its start, if it has one. The columns are those of items.
select i.id, s.kind, s.feed, coalesce(i.t_start, case when isfinite(i.t) then i.t end), i.t_end, i.parent, null, i.title,
       i.body, i.people, i.links, i.media, (i.attributes - 'content hashes')::text
from stream s
cross join lateral (
    select * from item i
    where i.shard_key = $1 and i.stream = s.id and i.t in ($3::timestamptz, '-infinity') and i.id = $2::uuid
    union all
    select * from item i
    where s.feed = 'google.photos' and i.shard_key = $1 and i.stream = s.id and i.t = $3
      and i.id <> $2 and is_photo_part($2, i.id, i.attributes)
) i
where s.shard_key = $1
order by i.t desc, i.replaced_by is not null,
         i.t_start desc nulls last, card_revision(i.attributes ->> 'REV') desc nulls last, i.stated desc, i.payload desc
limit 1
