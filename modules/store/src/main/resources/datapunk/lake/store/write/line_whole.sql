-- The line of a content that is read and committed at once. It takes the values of line_advance and line_end.
insert into import_file (checkpoint, stored, duplicate, superseded, rejected, deleted, left_out,
                         status, partial, message, bytes, elements, observations,
                         shard_key, import_id, ordinal, content, reading_id, path, format)
values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::jsonb, ?::jsonb, ?, ?, ?, ?, ?, ?, ?)
