insert into rejected_message (shard_key, journal, received, first, last, rejects, message, senders)
values (?, ?, ?, ?, ?, ?::jsonb, ?, ?)
