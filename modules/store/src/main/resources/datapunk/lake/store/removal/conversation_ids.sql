-- A conversation that was renamed has several IDs.
select distinct id from removed_item where shard_key = ? and entry = any (?) and conversation
