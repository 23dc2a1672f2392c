-- The remaining emails of some threads. Their keys are deleted, to be assigned again.
with members as (
    select m.*
    from unnest(?::bigint[]) t(thread)
    cross join lateral (select * from mail_message where shard_key = ? and thread = t.thread offset 0) m
), keys as (
    delete from mail_key
    where ctid = any (array(
        select (select ctid from mail_key k where k.shard_key = m.shard_key and k.key = u.key)
        from members m, unnest(m.keys) u(key)))
)
select time, id, keys from members
