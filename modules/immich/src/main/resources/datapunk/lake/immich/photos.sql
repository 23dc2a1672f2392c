-- The photos that show the items in $2, in the same order. An item under a stack is shown by the stack's primary one.
with stacked as materialized (
    select jsonb_object_agg(covered, id) as primaries
    from item, jsonb_array_elements_text(attributes -> 'stacked') covered
    where shard_key = $1 and attributes ? 'stacked'
      and stream = (select id::int from stream where shard_key = $1 and feed = 'immich' and kind = 'media')
)
select p.photo_stored, p.photo_id
from unnest($2::uuid[]) with ordinality k(id, n)
cross join lateral (
    select photo_stored, photo_id from photo_part where shard_key = $1 and id = k.id
    union all
    select photo_stored, photo_id from photo_part
    where shard_key = $1 and id = ((select primaries from stacked) ->> k.id::text)::uuid
    limit 1
) p
where not exists (select from removed_item r where r.shard_key = $1 and r.id = k.id)
group by 1, 2
order by min(k.n)
