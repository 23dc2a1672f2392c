-- Ends the holds of one holder on some entries, and returns those of them that have no other.
delete from removal_hold h
where h.holder = ? and h.shard_key = ? and h.entry = any (?)
returning h.entry, not exists (select from removal_hold o where o.entry = h.entry and o.shard_key = h.shard_key and o.holder <> h.holder)
