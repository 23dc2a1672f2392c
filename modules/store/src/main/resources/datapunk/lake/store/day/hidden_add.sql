-- The subquery makes sure that only these days are read, and each list of marks only once.
with marks as materialized (
    select id, t, any_time, conversation, spared from removed_item where shard_key = %1$d and stream = %2$d and not deleted
), moved as (
    delete from item
    where ctid = any (array(
        select i.ctid
        from unnest(?::int[]) d(day)
        cross join lateral (
            select ctid, id, t, parent, payload from item
            where shard_key = %1$d and stream = %2$d and t between day_first(d.day) and day_last(d.day)
            offset 0) i
        where i.parent in (select id from marks where conversation)
           or i.id in (select id from marks where any_time)
           or case when (i.id, i.t) in (select id, t from marks) then exists (
                  select from removed_item r
                  where r.shard_key = %1$d and r.id = i.id and r.stream = %2$d and r.t = i.t
                    and not r.deleted and i.payload <> all (r.spared)) end))
    returning *
)
insert into hidden_item select * from moved
