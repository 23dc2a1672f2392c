-- The messages that a reader has moved to an older conversation, by the ID that their own had. The text is cut because
-- an index entry has a maximum size.
create index item_former_conversation on item ((shard_key::bigint), left(attributes ->> 'former conversation', 40))
where attributes ? 'former conversation';
