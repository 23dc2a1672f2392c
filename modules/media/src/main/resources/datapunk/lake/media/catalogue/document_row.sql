select d.*, mail_millis(d.t) as millis,
       (select count(*)::int from document_text o where (o.item, o.t, o.shard_key) = (d.item, d.t, $1)) as files
from document_text d
where (d.shard_key, d.item, d.t, d.number) = ($1, $2, $3::text::timestamptz, $4)
