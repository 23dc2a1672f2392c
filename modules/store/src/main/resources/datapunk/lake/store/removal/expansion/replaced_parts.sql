-- The versions with another ID or time that some items have replaced, as in parts.sql. A booking's can be in any stream.
with account as (
    select ?::int as shard
), asked as materialized (
    select a.stream, s.kind, a.id, mail_time(a.millis) as t, a.n
    from account, unnest(?::bigint[], ?::uuid[], ?::bigint[]) with ordinality a(stream, id, millis, n), editable_stream s
    where s.shard_key = account.shard and s.id = a.stream and s.changes_id
), replaced as materialized (
    select s.id as stream, s.kind, s.feed, s.changes_day, i.*
    from account
    join editable_stream s on s.shard_key = account.shard and s.changes_id
     and (s.id in (select stream from asked) or s.kind in ('booking', 'purchase') and s.kind in (select kind from asked))
    cross join lateral (
        select t, id, t_start, t_end, replaced_by from stored_item
        where shard_key = account.shard and stream = s.id and replaced_by is not null
        offset 0) i
)
select distinct i.stream, i.kind, i.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t)), a.n
from asked a
join replaced i on i.kind = a.kind and i.replaced_by = a.id
where (i.stream = a.stream or i.kind in ('booking', 'purchase'))
  and (i.changes_day or i.feed = 'imessage' or i.t = a.t) and (i.stream, i.t, i.id) <> (a.stream, a.t, a.id)
