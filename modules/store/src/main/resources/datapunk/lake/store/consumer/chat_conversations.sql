-- Describes some conversations by their last messages, in the order of mail's conversations.sql, and removes empty ones.
-- The time comes from the counts: a newer message could be undone before any month has recorded its conversation.
with found as materialized (
    select a.shard_key, a.id, l.*
    from (select ?::int as shard_key, unnest(?::uuid[]) as id) a
    left join lateral (
        select mail_millis(i.t) as t,
               case when jsonb_typeof(i.attributes -> 'service') = 'string' then i.attributes ->> 'service'
                    else (select feed from stream where shard_key = a.shard_key and id = m.stream) end as service,
               i.title, coalesce(i.people, '{}') as people,
               jsonb_build_object('addresses', i.attributes -> 'addresses', 'senderAddress', i.attributes -> 'senderAddress')
        from (select stream, max(latest) as latest from conversation_month
              where conversation = a.id and shard_key = a.shard_key
              group by stream) m
        cross join lateral (
            select * from current_item
            where shard_key::bigint = a.shard_key and stream = m.stream and parent = a.id and t = m.latest
            offset 0) i
        order by i.t desc, chat_position(i.attributes) desc, i.id desc, i.stated desc, i.payload desc
        limit 1) l on true
), emptied as (
    delete from conversation
    where ctid = any (array(
        select (select ctid from conversation c where c.id = f.id and c.shard_key = f.shard_key) from found f where f.t is null))
)
insert into conversation as c (shard_key, id, t, service, title, people, attributes)
select * from found where t is not null
on conflict (id, shard_key) do update
set t = excluded.t, service = excluded.service, title = excluded.title, people = excluded.people, attributes = excluded.attributes
where c is distinct from excluded
