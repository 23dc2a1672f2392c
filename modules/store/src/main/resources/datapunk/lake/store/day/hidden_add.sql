with moved as (
    delete from item i
    using unnest(?::int[]) d(day)
    where i.shard_key = %1$d and i.stream = %2$d and i.t between day_first(d.day) and day_last(d.day)
      and (exists (select from removed_item r
                   where r.shard_key = %1$d and r.id = i.id and r.stream = %2$d and (r.any_time or r.t = i.t)
                     and not r.deleted and i.payload <> all (r.spared))
           or i.parent in (select id from removed_item
                           where shard_key = %1$d and stream = %2$d and conversation and not deleted))
    returning i.*
)
insert into hidden_item select * from moved
