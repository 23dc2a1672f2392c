-- Whether a deleted period is new to the account, and the account has points or items on its days.
select from (values (?::int, ?::uuid, ?::int, ?::int)) g(shard, id, first, last)
where not exists (select from correction where shard_key = g.shard and id = g.id)
  and (exists (select from block where shard_key = g.shard and day between g.first and g.last)
       or exists (select from item_day where shard_key = g.shard and day between g.first and g.last))
