insert into immich_server as s (shard_key, url, api_key, user_id, revision)
values ($1, $2, $3, $4, (extract(epoch from clock_timestamp()) * 1000000)::bigint)
on conflict (shard_key) do update
set url = $2, api_key = $3, user_id = $4, removing = false, revision = s.revision + 1, attempted = null, compared = null,
    problem = null, has_edits = false, missing_permissions = '{}',
    smart_search = s.smart_search and s.url = $2 and not s.removing
where $5::text is null or s.url in ($5, $2)
returning 1
