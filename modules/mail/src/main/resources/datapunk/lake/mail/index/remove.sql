-- Deletes the emails of some periods whose items are gone or have another version, and returns them.
with gone as (
    delete from mail_message
    where ctid = any (array(
        select m.ctid
        from unnest(?::bigint[], ?::bigint[]) d(first, last)
        cross join lateral (select ctid, * from mail_message
                            where shard_key = ? and time between d.first and d.last offset 0) m
        where m.payload is distinct from (select payload from item_shown(m.shard_key, m.stream, mail_time(m.time), m.id))))
    returning *
), tags as (
    delete from mail_tag
    where ctid = any (array(
        select (select ctid from mail_tag t where (t.shard_key, t.tag, t.time, t.id) = (g.shard_key, u.tag, g.time, g.id))
        from gone g, unnest(g.tags) u(tag)))
), keys as (
    delete from mail_key
    where ctid = any (array(
        select (select ctid from mail_key k where k.shard_key = g.shard_key and k.key = u.key)
        from gone g, unnest(g.keys) u(key)))
)
select thread, time, own, subject from gone
