-- Those of some chat files that came only with chats and that no stored message uses, as in parts.sql.
with asked as (
    select ?::int as shard, ?::uuid[] as ids
), sources as materialized (
    select c.* from asked a, unnest(a.ids) w(id), lateral (select * from chat_file_source where shard_key = a.shard and id = w.id offset 0) c
), mentions as materialized (
    select i.parent, attachment_key(f ->> 'folder', f ->> 'name') as name
    from asked a
    join stream s on s.shard_key = a.shard and s.kind in ('chat', 'call')
    join stored_item i on i.shard_key = a.shard and i.stream = s.id and i.attributes -> 'attachments' is not null
    cross join jsonb_path_query(i.attributes, '$.attachments[*]') f
), unused as materialized (
    select id from sources
    except
    -- A full join is never planned as a nested loop.
    select case when m.parent = any (c.conversations) or c.conversations = '{}' and m.name is not null then c.id end
    from sources c full join mentions m on m.name = c.name
)
select distinct s.id, s.kind, s.feed, mail_millis(f.t), f.id, mail_millis(coalesce(i.t_start, f.t)),
       mail_millis(coalesce(i.t_end, i.t_start, f.t))
from asked a
cross join unused u
cross join lateral (select * from chat_file f where f.shard_key = a.shard and f.id = u.id offset 0) f
join stream s on s.shard_key = a.shard and s.id = f.stream
left join lateral item_shown(a.shard, f.stream, f.t, f.id) i on true
where f.exclusive
order by 4, 5
