-- The versions with another ID or time that some items have replaced, as in parts.sql.
with account as (
    select ?::int as shard
), asked as materialized (
    select a.stream, a.id, mail_time(a.millis) as t, a.n
    from unnest(?::bigint[], ?::uuid[], ?::bigint[]) with ordinality a(stream, id, millis, n)
), replaced as materialized (
    select s.id as stream, s.kind, s.feed, s.changes_day, i.*
    from account
    join editable_stream s on s.shard_key = account.shard and s.changes_id and s.id in (select stream from asked)
    cross join lateral (
        select t, id, t_start, t_end, replaced_by from stored_item
        where shard_key = account.shard and stream = s.id and replaced_by is not null
        offset 0) i
)
select distinct i.stream, i.kind, i.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t)), a.n
from asked a
join replaced i on i.stream = a.stream and i.replaced_by = a.id
where (i.changes_day or i.feed = 'imessage' or i.t = a.t) and (i.t, i.id) <> (a.t, a.id)
