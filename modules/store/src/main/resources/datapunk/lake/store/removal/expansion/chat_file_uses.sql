-- Some chat files, as in parts.sql, each once for every stored message that uses it, or else once without one.
-- After the file: whether it came only with chats; the message's stream, time, ID and conversation, the name that it has
-- for the file, and the entry with which it is hidden.
with asked as (
    select ?::int as shard, ?::uuid[] as ids
), sources as materialized (
    select c.* from asked a, unnest(a.ids) w(id), lateral (select * from chat_file_source where shard_key = a.shard and id = w.id offset 0) c
    where c.name <> no_attachment_key()
), scope as materialized (
    select coalesce(bool_or(conversations = '{}'), false) as is_unknown from sources
), mentions as materialized (
    select i.stream, i.t, i.id, i.parent, attachment_key(f ->> 'folder', f ->> 'name') as name
    from asked a
    join stream s on s.shard_key = a.shard and s.kind in ('chat', 'call')
    cross join lateral (
        select stream, t, id, parent, attributes from stored_item i
        where (table scope) and i.shard_key = a.shard and i.stream = s.id and i.attributes -> 'attachments' is not null
        union all
        select i.* from (select distinct unnest(conversations) as parent from sources where not (table scope)) c, lateral (
            select stream, t, id, parent, attributes from stored_item i
            where i.shard_key::bigint = a.shard and i.stream = s.id::int and i.parent = c.parent
              and i.attributes -> 'attachments' is not null
            offset 0) i) i
    cross join jsonb_path_query(i.attributes, '$.attachments[*]') f
), uses as materialized (
    -- A full join is never planned as a nested loop.
    select distinct file, stream, t, id, parent, name
    from (select c.id as file, m.*, m.parent = any (c.conversations) or c.conversations = '{}' and m.name is not null as is_use
          from sources c full join mentions m on m.name = c.name offset 0) pairs
    where is_use
), files as materialized (
    select s.id as stream, s.kind, s.feed, f.t, f.id, coalesce(i.t_start, f.t) as t_start, coalesce(i.t_end, i.t_start, f.t) as t_end, f.exclusive
    from asked a
    cross join (select distinct id from sources) w
    cross join lateral (select * from chat_file f where f.shard_key = a.shard and f.id = w.id offset 0) f
    join stream s on s.shard_key = a.shard and s.id = f.stream
    left join lateral item_shown(a.shard, f.stream, f.t, f.id) i on true
)
select f.stream, f.kind, f.feed, mail_millis(f.t), f.id, mail_millis(f.t_start), mail_millis(f.t_end), f.exclusive,
       u.stream, mail_millis(u.t), u.id, u.parent, u.name, hidden_with(a.shard, u.stream, u.t, u.id, u.parent)
from asked a, files f
left join uses u on u.file = f.id
order by 4, 5
