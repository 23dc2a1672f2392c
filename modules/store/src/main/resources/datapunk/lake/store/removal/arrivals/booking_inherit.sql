-- Marks new bookings and orders whose email is hidden or deleted, and new versions of those that were marked themselves.
with marks as materialized (
    select *, bool_or(kind = 'message') over (partition by entry) as is_of_email
    from removed_item where shard_key = ? and kind in ('message', 'booking', 'purchase')
), sent as materialized (
    select u.id, u.stream, mail_time(u.t) as t, u.kind, u.attributes::jsonb ->> 'email' as email,
           item_version(u.feed, mail_time(u.t), null, u.attributes::jsonb) as version
    from unnest(?::uuid[], ?::bigint[], ?::bigint[], ?::text[], ?::text[], ?::text[]) u(id, stream, t, kind, feed, attributes)
)
insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, removed, uploads, version)
select distinct on (id, stream, t) shard_key, id, stream, t, false, entry, kind, deleted, removed, uploads, version
from (select m.shard_key, n.*, m.entry, m.deleted, m.removed, m.uploads, m.is_of_email
      from sent n join marks m on m.kind = 'message' and public_id(m.t, m.id) = n.email
      -- The user has kept it when the email went.
      where not exists (select from item_stored(m.shard_key, n.stream::int, n.t, n.id))
      union all
      select m.shard_key, n.*, m.entry, m.deleted, m.removed, m.uploads, m.is_of_email
      from sent n join marks m on not m.is_of_email and m.version ->> 'family' = n.version ->> 'family'
      -- One email can have several bookings of a family, of which the user has marked only one.
      where not exists (select from item_stored(m.shard_key, n.stream::int, n.t, n.id))) heirs
where not exists (select from marks m where (m.id, m.stream, m.t) = (heirs.id, heirs.stream, heirs.t))
order by id, stream, t, deleted desc, is_of_email desc
on conflict do nothing
