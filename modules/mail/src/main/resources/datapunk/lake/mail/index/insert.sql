with messages as (
    insert into mail_message (shard_key, stream, time, id, payload, own, subject, is_reply, thread, keys, tags)
    select ?, ?, time, id, payload, own, subject, is_reply, thread, keys::bigint[], tags::bigint[]
    from unnest(?::bigint[], ?::uuid[], ?::uuid[], ?::bigint[], ?::bigint[], ?::boolean[], ?::bigint[], ?::text[], ?::text[])
        u(time, id, payload, own, subject, is_reply, thread, keys, tags)
    returning shard_key, time, id, tags
)
insert into mail_tag (shard_key, tag, time, id)
select shard_key, unnest(tags), time, id from messages order by 2, 3
