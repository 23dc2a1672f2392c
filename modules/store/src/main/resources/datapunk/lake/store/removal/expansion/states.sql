-- For each of some items, in their order: whether a version of it counts, whether it is hidden, and the mark that it has.
select coalesce(v.is_current, false), coalesce(v.is_hidden, false), m.entry, m.attached is true
from (select ?::int as shard) account
cross join unnest(?::bigint[], ?::uuid[], ?::bigint[]) with ordinality a(stream, id, millis, n)
cross join lateral (
    select bool_or(replaced_by is null) as is_current, bool_and(is_hidden) as is_hidden
    from (select replaced_by, false as is_hidden from item i
          where a.millis > '-9223372036854775808'::bigint
            and i.shard_key = account.shard and i.stream = a.stream::int and i.t = mail_time(a.millis) and i.id = a.id
          union all
          select replaced_by, false from item i
          where a.millis = '-9223372036854775808'::bigint
            and i.shard_key = account.shard and i.stream = a.stream::int and i.t = '-infinity' and i.id = a.id
          union all
          select replaced_by, true from (select * from hidden_item
                                         where shard_key = account.shard and stream = a.stream::int and t = mail_time(a.millis) offset 0) i
          where a.millis > '-9223372036854775808'::bigint and i.id = a.id
          union all
          select replaced_by, true from (select * from hidden_item where id = a.id offset 0) i
          where a.millis = '-9223372036854775808'::bigint
            and i.shard_key = account.shard and i.stream = a.stream::int and i.t = '-infinity') versions) v
left join lateral (
    select entry, attached from removed_item r
    where v.is_hidden and r.shard_key = account.shard and r.id = a.id and r.stream = a.stream::int
      and (r.any_time or r.t = mail_time(a.millis))
    limit 1) m on true
order by a.n
