-- Replaces the participants of some conversations with those of their rows in conversation, if they still have one.
with changed as materialized (
    select a.shard_key, a.id, coalesce((
        select conversation_participants(service, people, attributes) from conversation c
        where c.id = a.id and c.shard_key = a.shard_key), '{}') as participants
    from (select ?::int as shard_key, unnest(?::uuid[]) as id) a
), removed as (
    delete from conversation_participant
    where ctid = any (array(
        select p.ctid
        from changed c
        cross join lateral (
            select ctid, participant from conversation_participant
            where conversation = c.id and shard_key::bigint = c.shard_key
            offset 0) p
        where p.participant <> all (c.participants)))
)
insert into conversation_participant (shard_key, participant, conversation)
select shard_key, unnest(participants), id from changed
on conflict do nothing
