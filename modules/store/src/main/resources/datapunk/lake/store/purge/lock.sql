-- Another process may be purging the account.
select from account where shard_key = ? and deleted is not null for update skip locked
