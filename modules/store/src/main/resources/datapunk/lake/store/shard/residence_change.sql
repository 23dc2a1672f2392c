update account
set fence = nullif($5::text, 'none'), epoch = $6, move_epoch = $7, move_shard = $8,
    deleted = case when $5 = 'gone' then now() end,
    disabled = disabled or $5 = 'gone',
    token_hash = case when $5 <> 'gone' then token_hash end
where shard_key = $1 and coalesce(fence, 'none') = $2 and epoch = $3 and move_epoch = $4 and deleted is null
  and set_config('lake.fence', 'off', true) = 'off'
returning name
