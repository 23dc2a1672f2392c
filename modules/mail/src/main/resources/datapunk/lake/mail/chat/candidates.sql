-- The rows of listed.sql that have one of the IDs $2, or a participant who may be one of the aliases $3.
with participants as (
    select md5(address_key(unnest($3::text[] || ''::text)))::uuid as participant
    union
    select md5(unnest($3::text[]))::uuid
), ids as (
    select unnest($2::uuid[]) as id
    union
    select p.conversation
    from participants w
    cross join lateral (
        select conversation from conversation_participant where participant = w.participant and shard_key = $1::int offset 0) p
)
select c.id, c.service, coalesce(c.title, ''), c.people, c.attributes
from ids cross join lateral (select * from conversation where id = ids.id and shard_key = $1::int offset 0) c
order by c.t desc, c.id
