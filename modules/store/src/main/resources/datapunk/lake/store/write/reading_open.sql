-- An archive has no records: what counts is which version of all readers was the last to go through it.
insert into reading as r (shard_key, id, content, format, reader_version, rules_version, head, without,
                          options, masking, oldest_correct)
values (?, ?, ?, ?, ?, ?, ?, ?, ?::jsonb, ?, ?)
on conflict (shard_key, id) do update
set reader_version = excluded.reader_version, rules_version = excluded.rules_version, complete = false
where excluded.reader_version < 0
