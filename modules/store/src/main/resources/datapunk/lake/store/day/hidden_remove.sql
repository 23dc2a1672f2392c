with moved as (
    delete from hidden_item i
    using unnest(?::int[]) d(day)
    where i.shard_key = %1$d and i.stream = %2$d and i.t between day_first(d.day) and day_last(d.day)
      and not exists (select from removed_item r
                      where r.shard_key = %1$d and r.id = i.id and r.stream = %2$d and (r.any_time or r.t = i.t)
                        and i.payload <> all (r.spared))
      and not exists (select from removed_item r where r.shard_key = %1$d and r.id = i.parent and r.conversation)
    returning i.*
)
insert into item select * from moved
