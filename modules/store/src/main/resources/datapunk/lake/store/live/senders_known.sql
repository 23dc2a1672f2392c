-- Answers the live devices that have a new sender.
with added as (
    insert into device (shard_key, id, label, live, sender)
    select ?, id, '', live, sender from unnest(?::bigint[], ?::text[], ?::text[]) s(id, live, sender)
    on conflict (shard_key, id) do nothing
    returning live
)
select distinct live from added
