-- What a message of a gateway calls its senders, so that it goes when one of them is forgotten.
alter table rejected_message add column senders text[] not null default '{}';
