-- The subqueries make sure that only these days are read, and that each mark is looked up by its key.
with moved as (
    delete from hidden_item
    where ctid = any (array(
        select i.ctid
        from unnest(?::int[]) d(day)
        cross join lateral (
            select ctid, id, t, parent, payload from hidden_item
            where shard_key = %1$d and stream = %2$d and t between day_first(d.day) and day_last(d.day)
            offset 0) i
        where not exists (select from removed_item r
                          where r.shard_key = %1$d and r.id = i.id and r.stream = %2$d and (r.any_time or r.t = i.t)
                            and i.payload <> all (r.spared)
                          offset 0)
          and not exists (select from removed_item r where r.shard_key = %1$d and r.id = i.parent and r.conversation offset 0)))
    returning *
)
insert into item select * from moved
