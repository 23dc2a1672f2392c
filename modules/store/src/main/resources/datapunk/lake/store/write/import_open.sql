insert into import (shard_key, id, sample, status, given, keep, without, replaces, accept_fewer, place, term, options,
                    options_path, connection, automatic, attempt)
values (?, ?, ?, 'queued', ?::jsonb, ?, ?, ?, ?, ?, ?, ?::jsonb, ?,
        coalesce(?::uuid, (select connection from import where shard_key = ? and id = ?::uuid)), ?, ?)
on conflict (shard_key, id) do nothing
