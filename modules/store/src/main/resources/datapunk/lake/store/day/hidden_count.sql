-- Counts the keys that are shown on some days.
update item_day d
set keys = (select count(distinct (i.t, i.id)) from current_item i
            where i.shard_key = %1$d and i.stream = %2$d and i.t between day_first(d.day) and day_last(d.day))
where d.shard_key = %1$d and d.stream = %2$d and d.day = any (?::int[])
