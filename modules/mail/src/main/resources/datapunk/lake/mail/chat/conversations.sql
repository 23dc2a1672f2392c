-- The conversations in some ranges of IDs ($2 to $3), each with its last message.
-- The index is read once for each conversation.
with recursive streams as (
    select id::int, kind, feed from stream where shard_key = $1 and kind in ('chat', 'call')
), ends as (
    select s.id as stream, e.parent, e.t, r.low
    from streams s
    cross join unnest($2::uuid[], $3::uuid[]) r(low, high)
    cross join lateral (
        select parent, t from current_item
        where shard_key::bigint = $1::int and stream = s.id and parent between r.low and r.high
        order by parent desc, t desc
        limit 1) e
    union all
    select p.stream, e.parent, e.t, p.low
    from ends p
    cross join lateral (
        select parent, t from current_item
        where shard_key::bigint = $1::int and stream = p.stream and parent >= p.low and parent < p.parent
        order by parent desc, t desc
        limit 1) e
    where p.parent > p.low
)
select distinct on (e.parent)
       mail_millis(i.t), i.id, s.kind, left(i.body, 1000), i.attributes, st_x(st_centroid(i.geom)),
       st_y(st_centroid(i.geom)), extract(epoch from i.t_end - i.t)::float8, e.parent, s.feed, i.title,
       coalesce(i.people, '{}')
from ends e
join streams s on s.id = e.stream
cross join lateral (
    select * from item where shard_key::bigint = $1::int and stream = e.stream and parent = e.parent and t = e.t offset 0) i
where isfinite(e.t)
order by e.parent, i.t desc, i.replaced_by is not null, chat_position(i.attributes) desc, i.id desc, i.stated desc, i.payload desc
