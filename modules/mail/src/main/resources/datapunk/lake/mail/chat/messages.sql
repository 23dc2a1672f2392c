-- Messages of a conversation ($2) in order: up to $5 before an anchor, and up to $6 from it on. The anchor is the message
-- with the time $3 and the ID $4, or else the first one from that time on. Each side stops after 250 kB of text.
-- Of several versions of a message the highest position counts, because an export may begin within a minute.
with streams as (
    select id::int, kind from stream where shard_key = $1 and kind in ('chat', 'call')
), earlier as (
    select k.t
    from streams s
    cross join lateral (
        select distinct on (t, id) t from current_item
        where shard_key::bigint = $1::int and stream = s.id and parent = $2 and t > '-infinity' and t < mail_time($3)
        order by t desc, id desc
        limit $5::int + 1) k
    order by k.t desc
    limit $5 + 1
), later as (
    select k.t
    from streams s
    cross join lateral (
        select distinct on (t, id) t from current_item
        where shard_key::bigint = $1::int and stream = s.id and parent = $2 and t > mail_time($3)
        order by t, id
        limit $6::int + 1) k
    order by k.t
    limit $6 + 1
), keys as materialized (
    select s.id as stream, s.kind, k.t, k.id, row_number() over (order by k.t, k.position, k.id) as n,
           count(*) over () as total
    from streams s
    cross join lateral (
        select t, id, max(chat_position(attributes)) as position from current_item
        where shard_key::bigint = $1::int and stream = s.id and parent = $2
          and t between least((select min(t) from earlier), mail_time($3))
                    and greatest((select max(t) from later), mail_time($3))
        group by t, id) k
), anchor as materialized (
    select coalesce(min(n) filter (where t = mail_time($3) and id = $4::uuid),
                    min(n) filter (where t >= mail_time($3)), max(n) + 1) as n
    from keys
)
select mail_millis(t), id, kind, body, attributes, st_x(st_centroid(geom)), st_y(st_centroid(geom)),
       extract(epoch from t_end - t)::float8, distance, n > 1, n < total
from (
    select i.*, k.kind, k.n, k.total, k.n - a.n as distance,
           sum(octet_length(i.body)) over (partition by sign(k.n - a.n) order by abs(k.n - a.n)
                                           rows between unbounded preceding and 1 preceding) as nearer_bytes
    from anchor a
    join keys k on k.n >= a.n - $5 and k.n < a.n + $6
    cross join lateral (
        select t, id, t_end, geom, body, attributes from current_item
        where shard_key::bigint = $1::int and stream = k.stream and parent = $2 and t = k.t and id = k.id
        order by stated desc, payload desc
        limit 1) i
) m
where coalesce(nearer_bytes, 0) < 250000
order by n
