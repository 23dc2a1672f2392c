insert into import (shard_key, id, sample, status, given, keep, without, replaces, accept_fewer, place, term, options,
                    options_path)
values (?, ?, ?, 'queued', ?::jsonb, ?, ?, ?, ?, ?, ?, ?::jsonb, ?)
on conflict (shard_key, id) do nothing
