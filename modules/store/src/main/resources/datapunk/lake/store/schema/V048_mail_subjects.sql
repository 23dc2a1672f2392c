-- Threads are derived again, and mail_tag gets tags for senders and mailing lists.
-- is_reply: the subject marks the email as a reply, and Gmail has not given it a thread.
-- link: for a reply to an unknown email, a key of the earlier email with its subject; or 0. It is also the last of keys.
truncate mail_message, mail_key, mail_tag, mail_reused, mail_state;
alter table mail_message add column is_reply boolean not null default false, add column link bigint not null default 0;
create index mail_message_subject on mail_message (shard_key, subject, time, id);
