-- Changes are retrieved every hour, and all assets are compared every week. This runs every ten minutes.
select shard_key, url, api_key, user_id, revision, removing,
       case when compared > now() - interval '7 days' then changed_since end, fingerprint
from immich_server
where (removing or attempted is null or attempted < now() - interval '50 minutes')
  and shard_key not in (select shard_key from account where fence is not null)
