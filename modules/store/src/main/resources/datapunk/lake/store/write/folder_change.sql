-- Clients do not see google_purchase (see PurchaseKind), so it stays until the choice changes.
update watched_folder
set without = (select case when chosen @> array_remove(without, 'google_purchase') and chosen <@ without then without else chosen end
               from (values (?::text[])) c(chosen)),
    keep = ?::boolean
where shard_key = ? and place = ? and path = ?
