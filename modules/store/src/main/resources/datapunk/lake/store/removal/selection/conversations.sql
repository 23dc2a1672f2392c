-- Finds what is left of the conversations of the selected messages. If it is asked to, it adds the notices of those that
-- would have nothing else. Returns the number of added notices, and of the messages and conversations that stay.
with asked (shard, id, total, with_notices) as (
    values (?::int, ?::uuid, ?::int, ?::boolean)
), messages as materialized (
    select e.item, e.millis, i.parent
    from asked a
    join selection_item e on e.selection = a.id and e.shard_key = a.shard and e.kind in ('chat', 'call')
    join stream s on s.shard_key = a.shard and s.kind = e.kind
    cross join lateral (
        select parent from stored_item i
        where i.shard_key = a.shard and i.stream = s.id and i.t = mail_time(e.millis) and i.id = e.item
        limit 1) i
), rest as materialized (
    select parent, millis, item, bool_and(is_notice) as is_notice
    from (select c.parent, mail_millis(i.t) as millis, i.id as item, s.kind = 'chat' and i.is_system as is_notice, false as is_selected
          from asked a
          cross join (select distinct parent from messages) c
          join stream s on s.shard_key = a.shard and s.kind in ('chat', 'call')
          cross join lateral (
              select t, id, attributes -> 'system' is not null as is_system from stored_item i
              where i.shard_key::bigint = a.shard and i.stream = s.id::int and i.parent = c.parent and i.replaced_by is null
              offset 0) i
          union all
          select parent, millis, item, false, true from messages) m
    group by parent, millis, item
    having not bool_or(is_selected)
), judged as materialized (
    select r.*, a.with_notices and bool_and(r.is_notice) over (partition by r.parent) as goes from asked a, rest r
), added as (
    insert into selection_item (shard_key, selection, position, millis, item, kind)
    select a.shard, a.id, a.total + row_number() over (order by j.millis, j.item), j.millis, j.item, 'chat'
    from asked a, judged j
    where j.goes
)
select count(*) filter (where goes), count(*) filter (where not goes), count(distinct parent) filter (where not goes) from judged
