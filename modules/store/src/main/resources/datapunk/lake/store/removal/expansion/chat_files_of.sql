-- The IDs of the chat files of some messages and some whole conversations.
with account as (
    select ?::int as shard
), asked as materialized (
    select * from unnest(?::bigint[], ?::uuid[], ?::bigint[]) a(stream, id, millis)
), conversations as materialized (
    select unnest(?::uuid[]) as parent
), messages as (
    select i.* from account, asked a, lateral (
        select parent, attributes from stored_item i
        where i.shard_key = account.shard and i.stream = a.stream::int and i.t = mail_time(a.millis) and i.id = a.id
          and i.attributes -> 'attachments' is not null
        offset 0) i
    union all
    select i.* from account, conversations c, stream s, lateral (
        select parent, attributes from stored_item i
        where i.shard_key::bigint = account.shard and i.stream = s.id::int and i.parent = c.parent
          and i.attributes -> 'attachments' is not null
        offset 0) i
    where s.shard_key = account.shard and s.kind in ('chat', 'call')
)
select f.id, null::uuid from account, messages m, attached_files(account.shard, m.parent, m.attributes) f
union
-- The pages of an export in HTML belong to a conversation without being named by a message.
select f.id, c.parent from account, conversations c, chat_file_source f where f.shard_key = account.shard and c.parent = any (f.conversations)
