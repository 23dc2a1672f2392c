with expired as (delete from shard_move where finished <= now() - interval '30 days')
insert into shard_move (batch, account, source, target, reason, leave_files, bytes, history)
select (select coalesce(max(batch), 0) + 1 from shard_move), account, source, target, reason, leave_files, bytes,
       jsonb_build_object('queued', now())
from unnest($1::int[], $2::text[], $3::text[], $4::text[], $5::boolean[], $6::bigint[])
    with ordinality as asked(account, source, target, reason, leave_files, bytes, n)
order by n
on conflict do nothing
