-- The versions that have replaced those of some items of which no version is shown any more, as in parts.sql.
with account as (
    select ?::int as shard
), outdated as materialized (
    select a.stream, s.kind, s.changes_day or s.feed = 'imessage' as changes_time, mail_time(a.millis) as t, a.n, w.successor
    from account, unnest(?::bigint[], ?::uuid[], ?::bigint[]) with ordinality a(stream, id, millis, n), editable_stream s,
         lateral (select (array_agg(replaced_by))[1] as successor from stored_item i
                  where i.shard_key = account.shard and i.stream = s.id and i.t = mail_time(a.millis) and i.id = a.id
                  having bool_and(replaced_by is not null)) w
    where s.shard_key = account.shard and s.id = a.stream and s.changes_id
), successors as materialized (
    select s.id as stream, s.kind, s.feed, i.*
    from account
    join editable_stream s on s.shard_key = account.shard and s.kind in (select kind from outdated)
    cross join lateral (
        select t, id, t_start, t_end from stored_item
        where shard_key = account.shard and stream = s.id and id in (select successor from outdated)
        offset 0) i
)
select distinct i.stream, i.kind, i.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t)), o.n
from outdated o
join successors i on i.id = o.successor and i.kind = o.kind
where (i.stream = o.stream or i.kind in ('booking', 'purchase')) and (o.changes_time or i.t = o.t)
