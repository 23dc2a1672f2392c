-- It can replace an earlier attempt, or what remains of the same account after it has left or was deleted.
with namesake as (
    select from account where lower(name) = lower($2) and shard_key <> $1
), received as (
    insert into account as a (shard_key, name, created, fence, epoch)
    select $1, $2, timestamptz 'epoch' + ($3::bigint || ' microseconds')::interval, 'receiving', $4
    where not exists (select from namesake) and set_config('lake.fence', 'off', true) = 'off'
    on conflict (shard_key) do update
    set name = excluded.name, fence = excluded.fence, epoch = excluded.epoch, move_epoch = 0, move_shard = '',
        deleted = null, token_hash = null
    where a.created = excluded.created and a.epoch < excluded.epoch
      and (a.name is null or a.fence in ('receiving', 'arriving'))
    returning shard_key)
select exists (select from namesake) as name_taken, exists (select from received) as received
