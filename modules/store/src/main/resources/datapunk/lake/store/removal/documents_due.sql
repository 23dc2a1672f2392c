-- A file that stayed a document because it was hidden may have a reader.
update reading set due = now() where shard_key = ? and format = 'document'
