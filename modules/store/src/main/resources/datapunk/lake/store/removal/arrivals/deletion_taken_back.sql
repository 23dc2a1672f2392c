-- What was deleted is read again, the next time that its files are imported.
update reading set due = now() where shard_key = ? and (deleted > 0 or deleted_periods <> '{}')
