-- The bookings or purchases that are shown. $1 is the owner and $2 the kind.
select case when isfinite(i.t) then mail_millis(i.t) end, i.id, s.feed, coalesce(i.title, ''), coalesce(i.attributes, '{}')
from stream s
cross join lateral (
    select distinct on (t, id) t, id, title, attributes
    from current_item
    where shard_key = $1 and stream = s.id::int
    order by t, id, stated desc, payload desc -- as in item_shown
) i
where s.shard_key = $1 and s.kind = $2::text
order by i.t, i.id
