-- Also works when the server was disconnected earlier.
insert into immich_server as s (shard_key, url, api_key, user_id, removing) values ($1, '', '', '', true)
on conflict (shard_key) do update set api_key = '', removing = true, revision = s.revision + 1
returning 1
