-- Moves the emails and keys of one thread to another.
with moved as (
    update mail_message set thread = ? where shard_key = ? and thread = ? returning shard_key, thread, keys
)
update mail_key
set thread = (select thread from moved limit 1)
where ctid = any (array(
    select (select ctid from mail_key k where k.shard_key = m.shard_key and k.key = u.key)
    from moved m, unnest(m.keys) u(key)))
