-- The activities from $2 to $3 whose time zone was guessed, and those that share an ID with one.
with shown as materialized (
    select i.*
    from stream s
    cross join lateral (
        select distinct on (t, id) t, id, attributes -> 'timeAlternatives' as alternatives
        from item
        where shard_key = $1 and stream = s.id::int and t >= $2 and t < $3
        order by t, id, stated desc, payload desc) i
    where s.shard_key = $1 and s.kind in ('web_visit', 'search', 'watch', 'app_use')
)
select mail_millis(t), id, jsonb_build_object('timeAlternatives', alternatives)
from shown
where id in (select id from shown where alternatives is not null)
