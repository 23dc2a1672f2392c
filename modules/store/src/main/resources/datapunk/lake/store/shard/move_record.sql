with recorded as (
    update shard_move
    set step = $3::text, epoch = $4, copied = $5, problem = $6,
        pauses = pauses + ($3 = 'fence' and step <> 'fence')::int,
        history = case when history ? $3 and $3 in (step, 'queued') then history
                       else history || jsonb_build_object($3, now()) end,
        runner = case when $7::boolean then runner end,
        due = now() + case when $7 then interval '10 seconds' else interval '2 seconds' end,
        finished = case when $3 in ('done', 'failed') then now() end
    where id = $1 and finished is null and runner is not distinct from $2::uuid
    returning account, source, target, step
), switched as (
    update shard_account a set shard = r.target
    from recorded r
    where r.step = 'cleanup' and a.account = r.account and a.shard = r.source
)
select from recorded
