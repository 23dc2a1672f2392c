select revision, case when revision <> $1 then document::text end as document from shard_state
