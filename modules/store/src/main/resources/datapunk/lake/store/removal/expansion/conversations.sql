-- The conversations that some entries have marked, each with its entry. One that was renamed has several IDs.
select distinct id, entry from removed_item where shard_key = ? and entry = any (?) and conversation
