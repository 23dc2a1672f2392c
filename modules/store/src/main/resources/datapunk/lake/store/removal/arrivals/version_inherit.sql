-- Marks the items of a reading that are other versions of a hidden or deleted one. That is not the case if the reading or
-- the lake has another item of their family, as when a program gives all appointments the same UID.
with asked as (
    select g.shard_key as shard, mark_options(g.options) as options from reading g where g.shard_key = ? and g.id = ?
), sent as materialized (
    select u.id, u.stream, mail_time(u.t) as t, s.feed, s.changes_day,
           item_version(s.feed, mail_time(u.start), u.parent, u.attributes::jsonb) as version
    from asked a, unnest(?::uuid[], ?::bigint[], ?::bigint[], ?::bigint[], ?::uuid[], ?::text[]) u(id, stream, t, start, parent, attributes),
         editable_stream s
    where s.shard_key = a.shard and s.id = u.stream
      and (u.id in (select id from removed_item where shard_key = (select shard from asked) and version is null and kind <> 'media')
           or item_family(s.feed, mail_time(u.start), u.parent, u.attributes::jsonb)::text in (
               select version ->> 'family' from removed_item where shard_key = (select shard from asked) and version is not null))
), learned as (
    -- The mark of an earlier release gets its version when its item is read again.
    update removed_item r set version = n.version
    from asked a, sent n
    where r.shard_key = a.shard and (r.id, r.stream, r.t) = (n.id, n.stream, n.t) and r.version is null
), heirs as materialized (
    select r as mark, n.*
    from (select *, min(id::text) over kin = max(id::text) over kin
                    or feed = 'ics' and min(version ->> 'start') over kin = max(version ->> 'start') over kin
                       and min(version ->> 'sequence') over kin <> max(version ->> 'sequence') over kin as is_alone
          from sent
          window kin as (partition by stream, version ->> 'family')) n
    join removed_item r on r.stream = n.stream and r.version ->> 'family' = n.version ->> 'family'
    join asked a on r.shard_key = a.shard and (n.changes_day or r.options in ('', a.options))
    where (n.is_alone or n.feed = 'x') and is_same_record(n.feed, r.version, n.version)
      and not exists (select from removed_item o where o.shard_key = a.shard and (o.id, o.stream, o.t) = (n.id, n.stream, n.t))
)
insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, removed, uploads, options, formats, attachments, version)
select a.shard, n.id, n.stream, n.t, false, (mark).entry, (mark).kind, (mark).deleted, (mark).removed, (mark).uploads,
       a.options, (mark).formats, (mark).attachments, n.version
from asked a, heirs n
where not exists (
    select from current_item i
    where i.shard_key = a.shard and i.stream = n.stream::int and i.t between n.t - interval '1 day' and n.t + interval '1 day'
      and item_family(n.feed, i.t, i.parent, i.attributes)::text = n.version ->> 'family')
on conflict do nothing
