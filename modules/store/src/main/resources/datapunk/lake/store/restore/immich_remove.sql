-- The next sync removes the data, as after a disconnection with it. A server that was connected since stays.
insert into immich_server (shard_key, url, api_key, user_id, removing) values (?, '', '', '', true) on conflict do nothing
