-- Like item_sender, for messages that have only their sender's name, as in the groups of most services.
create index item_sender_name on item ((shard_key::bigint), left(attributes ->> 'sender', 200), parent)
where parent is not null and attributes ? 'sender' and not attributes ?| '{senderAddress,addresses,system}';
