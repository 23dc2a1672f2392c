-- Marks each of some items of a stream once for each set of options among the readings that have it.
-- A photo file, an XMP sidecar and an Immich asset stay the same when their time is read or set differently.
insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, options, formats, content, context, version,
                          family, checksums, attached)
select s.shard_key, a.id, s.id, a.t, s.feed in ('media', 'xmp', 'immich'), a.entry, s.kind, a.deleted,
       coalesce(g.options, ''), coalesce(g.formats, '{}'), g.content,
       (select case when a.shares_context then jsonb_build_object('parent', i.parent, 'title', coalesce(i.title, ''), 'samples', '[]'::jsonb)
                    else chat_context(i.shard_key, i.parent, i.t) end
        from stored_item i
        where s.feed in ('whatsapp', 'telegram') and i.shard_key = s.shard_key and i.stream = s.id and i.t = a.t and i.id = a.id
        limit 1),
       (select item_version(e.feed, coalesce(i.t_start, i.t), i.parent, i.attributes)
        from editable_stream e, stored_item i
        where e.shard_key = s.shard_key and e.id = s.id and e.changes_id
          and i.shard_key = s.shard_key and i.stream = s.id and i.t = a.t and i.id = a.id
        order by i.replaced_by is not null
        limit 1),
       h.family, coalesce(h.checksums, '{}'), a.attached
from (select id, mail_time(millis) as t, entry, ?::boolean as deleted, ?::boolean as attached,
             string_to_array(readings, ',')::uuid[] as readings,
             id = any (?::uuid[]) as shares_context
      from unnest(?::uuid[], ?::bigint[], ?::text[], ?::text[]) u(id, millis, entry, readings)
      offset 0) a
join stream s on s.shard_key = ? and s.id = ?
left join lateral (
    select mark_options(options) as options, array_agg(distinct format) as formats, (array_agg(content))[1] as content
    from reading
    where shard_key = s.shard_key and id = any (a.readings) and options <> '{}' and s.feed not in ('media', 'xmp')
    group by 1
) g on true
cross join lateral (
    select (array_agg(family))[1] as family, array_agg(distinct checksum) as checksums
    from (select content_hash(i.attributes, 0) as family, unnest(content_checksums(i.attributes)) as checksum
          from stored_item i
          where a.t <> '-infinity' and i.shard_key = s.shard_key and i.stream = s.id and i.t = a.t and i.id = a.id
          union all
          select content_hash(i.attributes, 0), unnest(content_checksums(i.attributes))
          from stored_item i
          where a.t = '-infinity' and i.shard_key = s.shard_key and i.stream = s.id and i.t = '-infinity' and i.id = a.id
          union all
          select a.id, extracted_checksum(s.shard_key, a.id)) c
) h
on conflict (shard_key, id, stream, t, options) do update
set entry = excluded.entry, deleted = excluded.deleted, removed = excluded.removed, spared = '{}',
    family = excluded.family, checksums = excluded.checksums, attached = excluded.attached
