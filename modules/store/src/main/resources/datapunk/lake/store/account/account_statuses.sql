select shard_key, name,
       case when deleted is not null then 'DELETING' when disabled then 'DISABLED'
            when token_hash is null then 'INVITED' else 'ACTIVE' end as state,
       created, s.last_used, c.invitation_expires, display_name
from account
left join (select shard_key, max(used) as last_used from session group by shard_key) s using (shard_key)
left join (
    select shard_key, max(expires) as invitation_expires from sign_in_code
    where expires > now() and session is null group by shard_key
) c using (shard_key)
where name is not null and ($1::int is null or shard_key = $1)
  and (fence is null or fence in ('leaving', 'unconfirmed'))
order by shard_key
