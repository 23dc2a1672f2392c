-- Forgets the lowered counts of some days that are no longer stored.
delete from lowered_total o
where shard_key = ? and stream = ? and day = any (?::int[])
  and (start, length, device, value) not in (select * from day_totals(o.shard_key, o.stream, o.day))
