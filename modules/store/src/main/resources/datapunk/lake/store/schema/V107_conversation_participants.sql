-- What all spellings of a phone number or email address have in common. PersonId decides which of them are the same.
-- Its rules for characters beyond ASCII are not repeated here: such addresses share the empty key.
create function address_key(address text) returns text language sql immutable
return case when octet_length(address) = length(address) then translate(lower(address collate "C"), ' +()/.-', '') else '' end;

-- With the key first, the conversations of a sender are found without reading those of the others.
drop index item_sender;
create index item_sender on item (
    (shard_key::bigint), address_key(left(attributes ->> 'senderAddress', 320)), left(attributes ->> 'senderAddress', 320), parent)
where parent is not null and attributes ? 'senderAddress';

-- The addresses and names in the last message of each conversation.
-- participant: the MD5 of an address_key, or of "service:name".
create table conversation_participant (
    shard_key    int  not null,
    participant  uuid not null,
    conversation uuid not null,
    primary key (participant, shard_key, conversation)
);
create index conversation_participant_conversation on conversation_participant (conversation, (shard_key::bigint));

-- The participants of a row of conversation. Names are trimmed as by Java's String.strip.
create function conversation_participants(service text, people text[], attributes jsonb) returns uuid[]
language sql immutable
return array(
    select md5(address_key(address))::uuid
    from jsonb_array_elements_text(
        case when jsonb_typeof(attributes -> 'addresses') = 'array' then attributes -> 'addresses' end) address
    where address is not null
    union
    select md5(service || ':' || btrim(name, U&'\0009\000A\000B\000C\000D\001C\001D\001E\001F\0020\1680\2000\2001'
                                               '\2002\2003\2004\2005\2006\2008\2009\200A\2028\2029\205F\3000'))::uuid
    from unnest(people) name
    where name is not null);

insert into conversation_participant (shard_key, participant, conversation)
select shard_key, unnest(conversation_participants(service, people, attributes)), id from conversation;

select fence_tables();
