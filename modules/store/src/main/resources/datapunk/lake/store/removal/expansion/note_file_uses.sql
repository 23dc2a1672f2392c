-- The files of some notes and posts, and those of some given files that any has, as in chat_file_uses.sql.
-- Evernote names a file by its ID, Keep by its name in Keep's folder, and the others by its folder and name.
with asked as (
    select ?::int as shard, ?::uuid[] as owners
), given as materialized (
    select stream::int, mail_time(millis) as t, id from unnest(?::bigint[], ?::uuid[], ?::bigint[]) g(stream, id, millis)
), mentions as materialized (
    select i.stream, i.t, i.id, i.attributes ->> 'notebook' as notebook, m.*,
           coalesce(m.file, attachment_key(m.folder, m.name)) as key
    from asked a
    join stream s on s.shard_key = a.shard and s.kind in ('note', 'post')
    join stored_item i on i.shard_key = a.shard and i.stream = s.id
     and (i.attributes -> 'attachments' is not null or i.media is not null)
    cross join lateral (
        select substring(coalesce(f ->> 'media', f ->> 'document', f ->> 'message') from '^x([0-9a-f]{32})$')::uuid as file,
               f -> 'message' is not null as is_email, f ->> 'folder' as folder, f ->> 'name' as name
        from jsonb_path_query(i.attributes, '$.attachments[*]') f
        where s.feed <> 'google.keep'
        union all
        select null, false, '/keep', name from unnest(i.media) name where s.feed = 'google.keep') m
    where m.file is not null or m.folder is not null
), wanted as materialized (
    select file, name, is_email from mentions where id in (select unnest(owners) from asked)
), candidates as materialized (
    select stream, t, id from given where exists (select from mentions)
    union
    select i.stream, i.t, i.id
    from asked a
    join stream s on s.shard_key = a.shard and exists (select from wanted)
     and (s.feed = 'media' or s.kind = 'document' or s.kind = 'message' and exists (select from wanted where is_email))
    cross join lateral (
        select stream, t, id from stored_item
        where shard_key = a.shard and stream = s.id
          and (id in (select file from wanted)
               or coalesce(attributes ->> 'fileName', split_part(attributes ->> 'path', '/', -1)) in (select name from wanted where file is null))
        offset 0) i
), copies as materialized (
    select c.*, s.kind, s.feed, i.payload, i.t_start, i.t_end, i.attributes ->> 'path' as path, k.folder, k.key
    from asked a
    cross join candidates c
    join stream s on s.shard_key = a.shard and s.id = c.stream
    cross join lateral (
        select payload, t_start, t_end, attributes from stored_item i
        where c.t <> '-infinity' and i.shard_key = a.shard and i.stream = c.stream and i.t = c.t and i.id = c.id
        union all
        select payload, t_start, t_end, attributes from stored_item i
        where c.t = '-infinity' and i.shard_key = a.shard and i.stream = c.stream and i.t = '-infinity' and i.id = c.id) i
    cross join file_keys(c.id, i.attributes) k
), uses as materialized (
    select c.id as file, c.payload, m.stream, m.t, m.id, m.key,
           m.file is null or c.folder = m.notebook or c.path ~* '\.enex!/' or c.kind = 'message' and not exists (
               select from asked a, supported_items(array(
                   select u from support u join reading g on g.shard_key = u.shard_key and g.id = u.reading_id
                   where u.shard_key = a.shard and u.stream = c.stream and u.day = item_day_of(c.t) and g.format <> 'evernote')) i
               where i.id = c.id) as is_from_note
    from copies c join mentions m using (key)
), files as materialized (
    select stream, kind, feed, t, id, min(coalesce(t_start, t)) as t_start, max(coalesce(t_end, t_start, t)) as t_end,
           bool_and((id, payload) in (select file, payload from uses where is_from_note)) as is_exclusive
    from copies
    group by stream, kind, feed, t, id
)
select distinct f.stream, f.kind, f.feed, mail_millis(f.t), f.id, mail_millis(f.t_start), mail_millis(f.t_end), f.is_exclusive,
       u.stream, mail_millis(u.t), u.id, null::uuid, u.key, hidden_with(a.shard, u.stream, u.t, u.id, null)
from asked a, files f
join uses u on u.file = f.id
order by 4, 5
