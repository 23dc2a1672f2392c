-- Adds an entry, or counts it in an identical recent one if $11 is true. It also removes the account's entries that are
-- older than $12 days, and all but the newest $13 of this action. It waits for no standby, and can be repeated.
with target as (
    select shard_key, fence_blocks(shard_key) as fenced from account
    where shard_key = $1 and deleted is null and fence is distinct from 'gone'
      and set_config('synchronous_commit', 'local', true) = 'local'
), writable as (
    select shard_key from target where not fenced
), merged as (
    update audit_entry set count = least(count::bigint + $10::int, 2000000000)
    where (shard_key, at, id) = (
        select shard_key, at, id from audit_entry
        where $11 and shard_key = (table writable)
          and at between $2::timestamptz - interval '10 minutes' and $2::timestamptz + interval '1 minute'
          and (action, actor, address, browser, subject) = ($4::text, $5::text, $6::text, $7::text, $8::text)
          and member is not distinct from $9::int
        order by at desc limit 1
        for update skip locked)
    returning id
), added as (
    insert into audit_entry (shard_key, at, id, action, actor, address, browser, subject, member, count)
    select shard_key, $2, $3, $4, $5, $6, $7, $8, $9, $10 from writable where not exists (table merged)
    on conflict do nothing
    returning id
), trimmed as (
    delete from audit_entry
    where exists (table added) and shard_key = $1 and (at, id) in (
        select at, id from audit_entry
        where shard_key = $1
          and (at < now() - make_interval(days => $12)
               or action = $4 and (at, id) <= (select at, id from audit_entry where shard_key = $1 and action = $4
                                               order by at desc, id desc offset $13::int - 1 limit 1))
        for update skip locked)
)
select fenced from target
