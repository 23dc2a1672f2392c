-- The visible documents that some attachments ($3) of a conversation ($2) refer to, in the columns of files.sql.
select distinct on (w.n, i.id) mail_millis(i.t), i.id, w.n::int - 1, i.attributes
from jsonb_array_elements($3::jsonb) with ordinality w(attachment, n)
cross join lateral attached_files($1, $2, jsonb_build_object('attachments', jsonb_build_array(w.attachment))) f
join stream s on s.shard_key = $1 and s.id = f.stream and s.kind = 'document'
cross join lateral item_shown($1, f.stream, f.t, f.id) i
order by w.n, i.id, i.t desc
