-- The chat files that were sent in a period ($2 to $3, milliseconds) and are stored outside of it.
select stored, id from chat_photo_time where shard_key = $1 and sent >= $2 and sent < $3 and (stored < $2 or stored >= $3)
